package io.kubegraft.cli;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Fetch;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.release.Version;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.ErrorText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft fetch`: the official programs and images of a release, for clusters that can't
/// download them, and for upgrades. Contacts no host of a cluster.
@Command(
    name = "fetch",
    description = {
      "Download releases of Kubernetes to a folder: kubeadm, kubelet, kubectl and the images of the"
          + " control plane and kube-proxy; and the etcd, containerd, runc and CoreDNS that go with"
          + " them.",
      "Files that are there already are not downloaded again, and the same command continues an"
          + " interrupted download. Proxies: HTTPS_PROXY, HTTP_PROXY, NO_PROXY."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every release is complete in the folder",
      "3:the command line is wrong; nothing was downloaded",
      "4:nothing was downloaded: the site does not answer or has no such version, or the folder"
          + " can't be written to",
      "5:some releases are complete, and something else is missing",
      "6:no release is complete",
      "130:stopped with Ctrl-C; the same command continues"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # The newest 1.37",
      "  kubegraft fetch 1.37 --into releases",
      "  # Two releases, for both kinds of machines",
      "  kubegraft fetch 1.36 1.37.2 --into releases --arch amd64 --arch arm64",
      "  # From a mirror of dl.k8s.io",
      "  kubegraft fetch 1.37 --into releases --from https://mirror.example.org"
    })
final class FetchCommand implements Callable<Integer> {
  private final Map<String, String> environment;
  private final Patience patience;

  @Parameters(
      arity = "1..*",
      paramLabel = "VERSION",
      description = "For example 1.37, which is the newest 1.37, or 1.37.2.")
  private List<String> versions = new ArrayList<>();

  @Option(
      names = "--into",
      required = true,
      paramLabel = "FOLDER",
      description = "Where to save them, each release in its own folder.")
  private Path into = Path.of("");

  @Option(
      names = "--from",
      paramLabel = "URL",
      description =
          "A mirror of https://dl.k8s.io, with the same paths (default: dl.k8s.io itself).")
  private String from = Sites.OFFICIAL.kubernetes();

  @Option(
      names = "--github",
      paramLabel = "URL",
      description = "A mirror of https://github.com, for etcd, containerd and runc.")
  private String github = Sites.OFFICIAL.github();

  @Option(
      names = "--registry",
      paramLabel = "URL",
      description = "A mirror of https://registry.k8s.io, for the images of etcd and CoreDNS.")
  private String registry = Sites.OFFICIAL.registry();

  @Mixin private CompanionOptions beside = new CompanionOptions();

  @Option(
      names = "--arch",
      paramLabel = "amd64|arm64",
      converter = ArchitectureChoice.class,
      completionCandidates = ArchitectureChoice.Names.class,
      description = "For which machines; may be given several times (default: amd64).")
  private List<Architecture> architectures = new ArrayList<>();

  FetchCommand() {
    this(System.getenv(), Patience.USUAL);
  }

  FetchCommand(Map<String, String> environment, Patience patience) {
    this.environment = environment;
    this.patience = patience;
  }

  @Override
  public Integer call() {
    List<AskedRelease> asked =
        versions.stream().map(word -> AskedRelease.of(word, this::again)).toList();
    Set<Architecture> machines =
        new LinkedHashSet<>(architectures.isEmpty() ? List.of(Architecture.AMD64) : architectures);
    Companions companions = beside.companions();
    Downloads downloads =
        new Downloads(
            sites(),
            into,
            environment,
            patience,
            troubles(),
            Next.kubegraft(words(versions, " --from https://mirror.example.org")));
    try {
      downloads.checkAddresses();
      List<Version> exact = downloads.versions(asked);
      List<Fetch.Result> releases = downloads.releases(exact, machines);
      return told(
          releases,
          downloads.companions(
              exact.stream()
                  .flatMap(version -> companions.files(version.minor()).stream())
                  .distinct()
                  .toList(),
              machines));
    } catch (TroubleException e) {
      Problem problem = troubles().problem(e.trouble());
      throw new RefusedException(problem.code(), problem.what(), problem.next());
    }
  }

  private Sites sites() {
    return new Sites(from, github, registry);
  }

  private int told(List<Fetch.Result> results, List<Downloads.Got> companions) {
    int complete = 0;
    for (Fetch.Result result : results) {
      String name = result.version() + " for " + result.architecture();
      if (result.troubles().isEmpty()) {
        complete++;
        System.out.println(
            name
                + " is complete in "
                + result.folder()
                + (result.fetched() == 0
                    ? ": nothing was downloaded, all was there"
                    : ": "
                        + result.fetched()
                        + " of "
                        + ReleaseFile.values().length
                        + " files are new"));
      } else {
        System.out.println(name + " is not complete in " + result.folder());
      }
    }
    companions.forEach(got ->
        System.out.println(
            got.file()
                + " for "
                + got.architecture()
                + (got.trouble().isPresent()
                    ? " is missing"
                    : got.isNew() ? " is new" : " was there")));
    System.out.flush();
    List<Trouble> troubles =
        Stream.concat(
                results.stream().flatMap(result -> result.troubles().stream()),
                companions.stream().flatMap(got -> got.trouble().stream()))
            .distinct()
            .toList();
    troubles()
        .problems(troubles)
        .forEach(problem ->
            System.err.print(
                ErrorText.render(
                    problem, Views.look(Terminal.Stream.ERR, environment, Operator.unknown()))));
    if (troubles.isEmpty()) {
      return ExitCode.OK;
    }
    return complete == 0 ? ExitCode.FAILED : ExitCode.PARTIAL;
  }

  private FetchTroubles troubles() {
    return new FetchTroubles(
        again(versions.toArray(String[]::new)),
        sites().equals(Sites.OFFICIAL)
            ? Optional.empty()
            : Optional.of(
                Next.kubegraft(words(versions, "")).as("takes it from the official sites")));
  }

  /// The same command for these versions.
  private Next again(String... wanted) {
    return Next.kubegraft(
        words(
            List.of(wanted),
            mirror("--from", from, Sites.OFFICIAL.kubernetes())
                + mirror("--github", github, Sites.OFFICIAL.github())
                + mirror("--registry", registry, Sites.OFFICIAL.registry())));
  }

  /// A login in the address is left for the operator to fill in.
  private static String mirror(String option, String address, String official) {
    if (address.equals(official)) {
      return "";
    }
    String bare = FetchTroubles.withoutLogin(address);
    return " "
        + option
        + " "
        + Shell.word(bare.equals(address) ? address : bare.replaceFirst("//", "//USER:PASSWORD@"));
  }

  private String words(List<String> wanted, String site) {
    return "fetch "
        + wanted.stream().map(Shell::word).collect(Collectors.joining(" "))
        + " --into "
        + Shell.word(into.toString())
        + site
        + beside.companions().words().stream().map(word -> " " + word).collect(Collectors.joining())
        + architectures.stream().map(each -> " --arch " + each).collect(Collectors.joining());
  }
}
