package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What `kubegraft certs` has found, for people and for monitoring.
///
/// @param within so many seconds ahead a certificate is worth an exit code
public record CertificateList(CertificateSurvey found, Optional<Long> within) {
  /// Of more hosts, workers get a row only for what needs a look.
  private static final int ALL_ROWS = 30;

  private record Row(String host, HostCertificate certificate) {}

  private Stream<Row> rows() {
    return found.hosts().entrySet().stream()
        .flatMap(host -> host.getValue().all().stream().map(it -> new Row(host.getKey(), it)));
  }

  private boolean isInvalid(Row row) {
    return found.of(row.host()).isNeeded(row.certificate())
        && !row.certificate().isValid(found.now());
  }

  private boolean isDue(Row row) {
    return isStale(row)
        || (found.of(row.host()).isNeeded(row.certificate())
            && row.certificate()
                .isDueWithin(
                    within.orElse(CertificateText.SOON * HostCertificate.DAY), found.now()));
  }

  /// Its reader still has the previous certificate, which may expire at any moment.
  private boolean isStale(Row row) {
    return found.of(row.host()).isNewerThanItsReader(row.certificate(), found.now());
  }

  /// Whether one has expired, or it is not known. Unknown is not healthy.
  public boolean isBad() {
    return rows().anyMatch(this::isInvalid)
        || !found.unread().isEmpty()
        || found.hosts().values().stream()
            .anyMatch(host -> !host.damaged().isEmpty() || host.wrongClock().isPresent());
  }

  public boolean isExpiring() {
    return within.isPresent() && rows().anyMatch(this::isDue);
  }

  public String text(Look look) {
    Page page = new Page(look);
    List<Row> shown =
        rows()
            .filter(row ->
                isDue(row)
                    || (within.isEmpty()
                        && (found.hosts().size() <= ALL_ROWS || found.of(row.host()).isCore())))
            .toList();
    if (!shown.isEmpty()) {
      Table table = new Table("HOST", "CERTIFICATE", "EXPIRES", "LEFT", "FILE");
      shown.forEach(row -> table.row(cells(row)));
      List<String> lines = table.lines();
      page.line(look.bold(lines.getFirst()));
      for (int i = 0; i < shown.size(); i++) {
        String line = lines.get(i + 1);
        page.line(
            isInvalid(shown.get(i))
                ? look.red(line)
                : isDue(shown.get(i)) ? look.yellow(line) : line);
      }
    }
    found
        .unread()
        .forEach((host, why) -> {
          page.gap();
          page.problem(look.red("✘"), Problem.on(host, why.what()));
          page.next("    ", why);
        });
    List<String> remarks =
        found.hosts().keySet().stream()
            .flatMap(host -> remarks(host).map(it -> host + ": " + it))
            .toList();
    if (!remarks.isEmpty()) {
      page.gap();
      remarks.forEach(remark -> page.problem(look.yellow("!"), remark));
    }
    page.gap();
    page.paragraph("", "", summary(shown.size()));
    if (rows().anyMatch(row -> isDue(row) || row.certificate().replaces().isPresent())) {
      page.next(
          "",
          Next.kubegraft(
              "certs renew"
                  + within
                      .map(it -> " --expiring " + Math.ceilDiv(it, HostCertificate.DAY) + "d")
                      .orElse("")));
    }
    return page.text();
  }

  private List<String> cells(Row row) {
    HostCertificate it = row.certificate();
    return List.of(
        row.host(),
        it.use().id(),
        HostCertificate.time(it.stops()).substring(0, "2000-01-01".length()),
        it.begins() > found.now()
            ? "not valid yet"
            : CertificateText.left(
                Instant.ofEpochSecond(it.stops()), Instant.ofEpochSecond(found.now())),
        (it.path().isEmpty() ? "(in memory)" : it.path()) + (it.rotates() ? " (rotates)" : ""));
  }

  private Stream<String> remarks(String host) {
    HostCertificates has = found.of(host);
    List<String> all = new ArrayList<>();
    has.wrongClock()
        .ifPresent(why -> all.add(why + ". The dates above are relative to this machine's"));
    has.damaged().forEach(path -> all.add(path + " is missing or has no certificate"));
    if (!has.hasOpenssl() && !has.all().isEmpty()) {
      all.add(
          "it has no openssl, so its keys and the certificates that its servers present are unknown");
    }
    for (HostCertificate it : has.all()) {
      it.shownInstead()
          .forEach(shown ->
              all.add(
                  "%s presents a certificate that expires %s; %s has one that expires %s"
                      .formatted(
                          shown.address(),
                          HostCertificate.time(shown.ends()),
                          it.path(),
                          HostCertificate.time(it.ends()))));
      if (has.hasOpenssl()
          && !it.hasKey()
          && it.use() != CertificateUse.CA
          && !it.path().isEmpty()) {
        all.add(it.keyPath() + " does not have the key of " + it.path());
      }
      if (has.isNewerThanItsReader(it, found.now())) {
        all.add(
            "%s started before %s was renewed, and still has the old one"
                .formatted(has.reader(it).orElseThrow(), it.path()));
      }
      if (it.replaces().isPresent()) {
        all.add("the renewal of " + it.path() + " is not finished");
      }
    }
    return all.stream();
  }

  private String summary(int shown) {
    long all = rows().count();
    long invalid = rows().filter(this::isInvalid).count();
    long due = rows().filter(this::isDue).count() - invalid;
    String days =
        Names.count(
            within
                .map(it -> Math.ceilDiv(it, HostCertificate.DAY))
                .orElse((long) CertificateText.SOON),
            "day");
    return "%s on %s: %s expired, %s to renew within %s.%s"
        .formatted(
            Names.count(all, "certificate"),
            Names.count(found.hosts().size(), "host"),
            invalid,
            due,
            days,
            within.isEmpty() && shown < all ? " -o json lists those of all workers." : "");
  }

  public String json() {
    ObjectNode root = Json.object().put("format", Json.FORMAT).put("now", instant(found.now()));
    ArrayNode list = root.putArray("certificates");
    rows()
        .forEach(row -> {
          HostCertificate it = row.certificate();
          ObjectNode json =
              list.addObject()
                  .put("host", row.host())
                  .put("use", it.use().id())
                  .put("path", it.path())
                  .put("subject", it.name())
                  .put("serial", it.serial())
                  .put("notBefore", instant(it.begins()))
                  .put("notAfter", instant(it.ends()))
                  .put("state", isInvalid(row) ? "expired" : isDue(row) ? "expiring" : "valid")
                  .put("rotates", it.rotates());
          json.set("names", Json.array(it.altNames()));
          ArrayNode served = json.putArray("served");
          it.shown()
              .forEach(shown ->
                  served
                      .addObject()
                      .put("address", shown.address())
                      .put("serial", shown.serial())
                      .put("notAfter", instant(shown.ends())));
        });
    ArrayNode remarks = root.putArray("remarks");
    found
        .hosts()
        .keySet()
        .forEach(host ->
            remarks(host).forEach(it -> remarks.addObject().put("host", host).put("what", it)));
    ArrayNode unread = root.putArray("unread");
    found
        .unread()
        .forEach((host, why) ->
            unread
                .addObject()
                .put("host", host)
                .put("code", why.code().id())
                .put("what", why.what()));
    return Json.document(root);
  }

  private static String instant(long seconds) {
    return Json.instant(Instant.ofEpochSecond(seconds));
  }

  /// In the text format of Prometheus, as node_exporter's textfile collector reads it.
  public String prometheus() {
    StringBuilder out = new StringBuilder();
    String ends =
        gauge(
            out,
            "certificate_expiration_timestamp_seconds",
            "When the certificate expires, in its file or as served.");
    Map<String, Long> series = new LinkedHashMap<>();
    for (Row row : rows().toList()) {
      HostCertificate it = row.certificate();
      if (found.of(row.host()).isNeeded(it)) {
        series.merge(
            "%s{host=%s,use=\"%s\",path=%s,rotates=\"%s\"}"
                .formatted(ends, label(row.host()), it.use().id(), label(it.path()), it.rotates()),
            it.stops(),
            Math::min);
      }
    }
    series.forEach((name, value) -> out.append(name + " " + value + "\n"));
    String restart =
        gauge(
            out,
            "certificate_restart_required",
            "Whether the component still uses a certificate that was replaced.");
    Map<String, Integer> programs = new LinkedHashMap<>();
    rows()
        .forEach(row ->
            found
                .of(row.host())
                .reader(row.certificate())
                .ifPresent(program ->
                    programs.merge(
                        "%s{host=%s,program=\"%s\"}".formatted(restart, label(row.host()), program),
                        isStale(row) ? 1 : 0,
                        Math::max)));
    programs.forEach((name, value) -> out.append(name + " " + value + "\n"));
    String read =
        gauge(out, "certificates_read", "Whether all certificates of the host could be read.");
    found
        .hosts()
        .forEach((host, has) ->
            out.append(
                "%s{host=%s} %s\n".formatted(read, label(host), has.damaged().isEmpty() ? 1 : 0)));
    found
        .unread()
        .keySet()
        .forEach(host -> out.append("%s{host=%s} 0\n".formatted(read, label(host))));
    return out.toString();
  }

  private static String gauge(StringBuilder out, String name, String help) {
    out.append("# HELP kubegraft_%1$s %2$s\n# TYPE kubegraft_%1$s gauge\n".formatted(name, help));
    return "kubegraft_" + name;
  }

  private static String label(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
