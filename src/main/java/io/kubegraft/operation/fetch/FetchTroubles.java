package io.kubegraft.operation.fetch;

import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Trouble;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Names;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What is said of a release that can't be fetched.
///
/// @param again the same command, without a password
/// @param official the same from the official site; empty if it was asked
public record FetchTroubles(Next again, Optional<Next> official) {
  private static final int LOGIN = 401;
  private static final int PROXY_LOGIN = 407;

  /// What is missing for the same kind of reason is told together, and a site that is gone once.
  public List<Problem> problems(List<Trouble> troubles) {
    List<Trouble> gone = troubles.stream().filter(Trouble.NoAnswer.class::isInstance).toList();
    Map<Code, List<Problem>> kinds = new LinkedHashMap<>();
    troubles.stream()
        .filter(trouble -> !gone.contains(trouble) || trouble.equals(gone.getFirst()))
        .map(this::problem)
        .forEach(
            problem -> kinds.computeIfAbsent(problem.code(), _ -> new ArrayList<>()).add(problem));
    List<Problem> told = new ArrayList<>();
    kinds.forEach((code, problems) -> {
      List<String> lines = new ArrayList<>(problems.stream().map(Problem::what).toList());
      if (code == Code.RELEASE_SITE && gone.size() > 1) {
        lines.add(Names.count(gone.size() - 1, "other file") + " could not be downloaded either");
      }
      told.add(
          new Problem(
              code, String.join("\n", lines), Next.all(problems.stream().map(Problem::next))));
    });
    return told;
  }

  public Problem problem(Trouble trouble) {
    return switch (trouble) {
      case Trouble.NoAnswer(URI address, Optional<String> proxy, IOException why) ->
          site(
              address
                  + proxy
                      .map(name -> ", through the proxy " + name + " from the environment")
                      .orElse("")
                  + ": "
                  + reason(why),
              look(address).then(again.as("when it responds")));
      case Trouble.Status(URI address, int status) -> status(address, status);
      case Trouble.Astray(URI address, String to) ->
          site(
              address
                  + " redirects to `"
                  + withoutLogin(Columns.clean(to))
                  + "`. kubegraft follows redirects only to http and https, and never from https to http",
              look(address).then(elsewhere()));
      case Trouble.Nonsense(URI address, String found) ->
          site(
              address
                  + " has `"
                  + Columns.clean(found)
                  + "` where a version, a checksum or an image is expected; is this the right mirror?",
              look(address).then(elsewhere()));
      case Trouble.NoSuchVersion(String version, URI address) ->
          site(
              "there is no Kubernetes " + version + ": " + address + " was not found",
              Next.here("curl -fL " + Shell.word(root(address) + "/release/stable.txt"))
                  .as("the newest version there"));
      case Trouble.Differs(URI address, var published, var found) ->
          new Problem(
              Code.RELEASE_CHECKSUM,
              address
                  + " does not match the published checksum, so it was deleted:\n  published sha256 "
                  + published
                  + "\n  fetched   sha256 "
                  + found,
              again.as("downloads it again").then(official.orElse(Next.none())));
      case Trouble.Unwritten(Path file, IOException why) ->
          folder(
              file + " can't be written: " + PlainWords.of(why),
              Next.here("ls -ld " + Shell.word(folderOf(file)))
                  .then(again.as("when it is writable")));
      case Trouble.Busy(Path file) ->
          folder(
              file + " is being fetched by another kubegraft",
              again.as("when the other one has finished"));
      case Trouble.NoRoom(Path folder, long needed, long free) ->
          folder(
              "%s has %s of free space, but %s are needed. Nothing was fetched"
                  .formatted(folder, Sizes.inWords(free), Sizes.inWords(needed)),
              Next.here("df -h " + Shell.word(folder.toString()))
                  .as("free space there, or choose another directory")
                  .then(again));
      case Trouble.BadProxy(String variable) ->
          site(
              variable + " names no proxy that kubegraft can use",
              Next.here("export " + variable + "=http://proxy.example.org:3128").then(again));
      case Trouble.NoAuthorities(String file) ->
          site(
              "SSL_CERT_FILE names " + file + ", which has no readable certificates",
              Next.here("openssl x509 -noout -subject -in " + Shell.word(file)).then(again));
    };
  }

  /// Why a file is tried again: all else is said of it already.
  String brief(Trouble trouble) {
    return switch (trouble) {
      case Trouble.NoAnswer(URI _, Optional<String> _, IOException why) -> reason(why);
      case Trouble.Status(URI _, int status) -> "HTTP status " + status;
      case Trouble.Astray _,
          Trouble.Nonsense _,
          Trouble.NoSuchVersion _,
          Trouble.Differs _,
          Trouble.Unwritten _,
          Trouble.Busy _,
          Trouble.NoRoom _,
          Trouble.BadProxy _,
          Trouble.NoAuthorities _ ->
          problem(trouble).what();
    };
  }

  /// Some of the answer may have come.
  private static String reason(IOException why) {
    return PlainWords.of(why).replace(" before a response arrived", "");
  }

  private Problem status(URI address, int status) {
    return switch (status) {
      case LOGIN ->
          site(
              address + ": the site requires other credentials (HTTP status 401)",
              Next.words("put them in the mirror's URL, as in https://USER:PASSWORD@HOST")
                  .then(again));
      case PROXY_LOGIN ->
          site(
              address + ": the proxy requires other credentials (HTTP status 407)",
              Next.here("export HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT").then(again));
      default ->
          site(
              address + ": HTTP status " + status + (status == 404 ? " (not found)" : ""),
              look(address).then(elsewhere()));
    };
  }

  private Next elsewhere() {
    return official.orElse(again.as("resumes the download"));
  }

  private static Next look(URI address) {
    return Next.here("curl -fLI " + Shell.word(address.toString())).as("shows the response");
  }

  private static Problem site(String what, Next next) {
    return new Problem(Code.RELEASE_SITE, what, next);
  }

  private static Problem folder(String what, Next next) {
    return new Problem(Code.RELEASE_FOLDER, what, next);
  }

  /// The nearest one that there is.
  private static String folderOf(Path file) {
    return Stream.iterate(file.toAbsolutePath(), Objects::nonNull, Path::getParent)
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(file)
        .toString();
  }

  private static String root(URI address) {
    return address.toString().replaceFirst("/release/.*", "");
  }

  /// A password may hold anything but what ends it.
  public static String withoutLogin(String address) {
    return address.replaceFirst("//.*@", "//");
  }
}
