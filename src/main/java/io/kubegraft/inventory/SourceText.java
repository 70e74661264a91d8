package io.kubegraft.inventory;

import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A file's text, whatever editor saved it, or an error that says which of the many ways of not
/// being a readable text it took. Every file of an inventory comes through here.
final class SourceText {
  private static final String VAULT = "$ANSIBLE_VAULT;";
  private static final String GIT_CRYPT = "\0GITCRYPT\0";

  private final Path file;
  private final Encoding encoding;

  private SourceText(Path file, Encoding encoding) {
    this.file = file;
    this.encoding = encoding;
  }

  static SourceText of(Path file) {
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw missing(file);
    } catch (AccessDeniedException e) {
      throw InventoryException.in(
          file, "Can't be read: permission denied", "Allow it:\nchmod u+r " + Shell.word(file));
    } catch (IOException e) {
      throw InventoryException.in(
          file, "Can't be read: " + e.getMessage(), "Check the file:\nls -l " + Shell.word(file));
    }
    Encoding encoding = Encoding.of(bytes).orElseThrow(() -> binary(file, bytes));
    if (encoding.broken() > 0) {
      throw InventoryException.at(
          new Origin(file, encoding.broken()),
          "The file's encoding changes here",
          "Delete these lines, type them again in an editor, and save the file as UTF-8;"
              + " PowerShell's >> adds UTF-16.");
    }
    if (encoding.text().startsWith(VAULT)) {
      throw vault(file, encoding);
    }
    return new SourceText(file, encoding);
  }

  static InventoryException missing(Path file) {
    return InventoryException.in(
        file,
        "No such file or directory",
        "Check the path; relative paths start from " + Path.of("").toAbsolutePath() + ".");
  }

  private static InventoryException binary(Path file, byte[] bytes) {
    if (new String(bytes, StandardCharsets.ISO_8859_1).startsWith(GIT_CRYPT)) {
      return InventoryException.in(
          file, "Is encrypted with git-crypt", "Unlock the repository:\ngit-crypt unlock");
    }
    return InventoryException.in(
            file,
            "Is a binary file, not an inventory",
            "Name a text file: INI or YAML. To use an inventory script:\n"
                + YamlInventory.conversion(file))
        .onlyForAnsible();
  }

  private static InventoryException vault(Path file, Encoding encoding) {
    if (!encoding.isPlain()) {
      return InventoryException.in(
          file,
          "Is encrypted with ansible-vault and saved as "
              + encoding.saved()
              + ", which Ansible can't read",
          "Convert it:\n" + encoding.conversion(file));
    }
    return InventoryException.at(
            new Origin(file, 1),
            "Is encrypted with ansible-vault, so kubegraft can't read it",
            VaultAdvice.ASK
                + " Or show it, and use a copy of the inventory without this file:\n"
                + "ansible-vault view "
                + Shell.word(file))
        .onlyForAnsible();
  }

  boolean startsWithShebang() {
    return encoding.text().startsWith("#!");
  }

  /// All of it; bytes that are no UTF-8 are in it as [ForeignBytes].
  String text() {
    return encoding.text();
  }

  /// What is to be said of how the file is saved.
  ///
  /// @param yaml whether it is read as YAML, else as INI
  Optional<String> note(boolean yaml) {
    return encoding.note(file, yaml);
  }

  /// What makes the file one that Ansible can read, where it isn't.
  Optional<String> conversion(boolean yaml) {
    return encoding.isPlain() || (yaml && encoding.name().equals("UTF-8"))
        ? Optional.empty()
        : Optional.of(encoding.conversion(file));
  }

  /// All of a file in which no line but a comment may have other letters than UTF-8's.
  List<String> lines(String comments, Consumer<String> notes) {
    note(false).ifPresent(notes);
    List<String> lines = PyText.lines(text());
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      String start = line.strip();
      if (start.isEmpty() || comments.indexOf(start.charAt(0)) < 0) {
        ForeignBytes.refuse(new Origin(file, i + 1), line, line, text());
      }
    }
    return lines;
  }
}
