package io.kubegraft.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// What is around the content of each page: one look for all.
public final class Frame {
  private Frame() {}

  /// A page that is a file of its own: it loads nothing and has no script.
  static String still(String title, String main) {
    return page(
        title,
        main,
        html ->
            // Were anything to get past the escaping, the browser would still run and load nothing.
            html.single(
                "meta",
                "http-equiv",
                "Content-Security-Policy",
                "content",
                "default-src 'none'; style-src 'unsafe-inline'"),
        _ -> {});
  }

  /// A page that kubegraft serves while it goes on: its script asks for what is new.
  ///
  /// @param script where that script is served
  public static String live(String title, String main, String script) {
    return page(
        title,
        main,
        html -> html.in("script", () -> {}, "src", script, "defer", ""),
        html -> html.put("p", "Connecting …", "id", "live", "role", "status"));
  }

  /// A page that says why another one is not shown.
  public static String message(String title, String... paragraphs) {
    HtmlWriter html = new HtmlWriter();
    html.put("h1", title);
    for (String paragraph : paragraphs) {
      html.put("p", paragraph);
    }
    return still(title, html.toString());
  }

  private static String page(String title, String main, Part inHead, Part aboveMain) {
    HtmlWriter html = new HtmlWriter();
    html.own("<!DOCTYPE html>\n");
    html.in(
        "html",
        () -> {
          html.in(
              "head",
              () -> {
                html.single("meta", "charset", "utf-8");
                inHead.write(html);
                html.single(
                    "meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
                html.single("meta", "name", "color-scheme", "content", "light dark");
                html.put("title", title);
                html.own("<style>\n" + style() + "</style>\n");
              });
          html.in(
              "body",
              () -> {
                aboveMain.write(html);
                html.in("main", () -> html.own(main));
              });
        },
        "lang",
        "en");
    return html.toString();
  }

  private interface Part {
    void write(HtmlWriter html);
  }

  private static String style() {
    try (InputStream style = Frame.class.getResourceAsStream("report.css")) {
      if (style == null) {
        throw new IllegalStateException("report.css is not on the class path");
      }
      return new String(style.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
