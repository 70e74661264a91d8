package io.kubegraft.inventory;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Bytes in a text that are no UTF-8. Each is kept as a character that no text has, so that a
/// comment may hold them, and whoever meets one in a name or a value knows.
final class ForeignBytes {
  /// The end of the last private plane: its first half, and 256 second halves, one for each byte.
  private static final char MARK = '\uDBFF';

  private static final int FIRST = 0xDE00;
  private static final Pattern RUN = Pattern.compile("[\\x{10FE00}-\\x{10FEFF}]+");

  private ForeignBytes() {}

  static String decode(byte[] bytes, int from) {
    CharsetDecoder decoder =
        StandardCharsets.UTF_8
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
    ByteBuffer in = ByteBuffer.wrap(bytes, from, bytes.length - from);
    CharBuffer out = CharBuffer.allocate(2 * in.remaining() + 2);
    while (true) {
      CoderResult result = decoder.decode(in, out, true);
      if (!result.isError()) {
        break;
      }
      for (int i = 0; i < result.length(); i++) {
        out.put(MARK).put((char) (FIRST + (in.get() & 0xFF)));
      }
      decoder.reset();
    }
    return out.flip().toString();
  }

  static boolean isIn(String text) {
    return text.indexOf(MARK) >= 0 && RUN.matcher(text).find();
  }

  /// The bytes that a text was read from.
  static byte[] bytes(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    int done = 0;
    for (var run = RUN.matcher(text); run.find(); done = run.end()) {
      bytes.writeBytes(text.substring(done, run.start()).getBytes(StandardCharsets.UTF_8));
      for (int i = run.start() + 1; i < run.end(); i += 2) {
        bytes.write(text.charAt(i) - FIRST);
      }
    }
    bytes.writeBytes(text.substring(done).getBytes(StandardCharsets.UTF_8));
    return bytes.toByteArray();
  }

  /// A text that can be shown.
  static String shown(String text) {
    return isIn(text) ? RUN.matcher(text).replaceAll("\uFFFD") : text;
  }

  /// Refuses such bytes where they are more than a comment.
  ///
  /// @param used the name or the value
  /// @param line all of the line
  /// @param text all of the file, from which its encoding may be guessed
  static void refuse(Origin origin, String used, String line, String text) {
    if (!isIn(used)) {
      return;
    }
    throw CodePage.likely(text)
        .map(page ->
            InventoryException.at(
                origin,
                page.decode(line),
                "Is not UTF-8 here, but probably " + page.iconv(),
                "Save the file as UTF-8:\n" + Encoding.conversion(page.iconv(), origin.file())))
        .orElseGet(() ->
            InventoryException.at(
                origin,
                line,
                "Is not UTF-8 here, and fits no other encoding",
                "Type the line again, and save the file as UTF-8."));
  }
}
