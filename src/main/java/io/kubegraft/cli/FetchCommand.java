package io.kubegraft.cli;

import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Fetch;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.ReleaseSite;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.release.Version;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.ErrorText;
import io.kubegraft.view.run.TransferView;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft fetch`: the official programs and images of a release, for clusters that can't
/// download them, and for upgrades. Contacts no host of a cluster.
@Command(
    name = "fetch",
    description = {
      "Download releases of Kubernetes to a folder: kubeadm, kubelet, kubectl and the images of the"
          + " control plane and kube-proxy.",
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
      "5:some releases are complete, others are not",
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
  private static final String OFFICIAL = "https://dl.k8s.io";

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
      defaultValue = OFFICIAL,
      description =
          "A mirror of https://dl.k8s.io, with the same paths (default: dl.k8s.io itself).")
  private String from = OFFICIAL;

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
    try (ReleaseSite site = site()) {
      Set<Version> exact = new LinkedHashSet<>();
      asked.forEach(each -> exact.add(each.on(site)));
      return told(fetched(site, exact, machines));
    } catch (TroubleException e) {
      Problem problem = troubles().problem(e.trouble());
      throw new RefusedException(problem.code(), problem.what(), problem.next());
    }
  }

  private ReleaseSite site() {
    return ReleaseSite.at(from, environment, patience)
        .orElseThrow(() ->
            new InputException(
                "--from " + FetchTroubles.withoutLogin(from) + " is not the address of a site",
                Next.kubegraft(words(versions, " --from https://mirror.example.org"))));
  }

  private List<Fetch.Result> fetched(
      ReleaseSite site, Set<Version> exact, Set<Architecture> machines) {
    try (TransferView view =
        TransferView.onStandardError(
            environment, "Interrupted: the same command continues where it stopped.")) {
      return new Fetch(site, new ReleaseFolder(into), new Shown(view, troubles()))
          .fetch(exact, machines);
    }
  }

  private record Shown(TransferView view, FetchTroubles troubles) implements Fetch.Watcher {
    @Override
    public void arrived(Path file, long here, long size) {
      view.arrived(file.toString(), here, size);
    }

    @Override
    public void fetched(Path file, long size) {
      view.say(file.toString(), Sizes.inWords(size), true);
    }

    @Override
    public void brokeOff(Path file, Trouble why) {
      view.say(file.toString(), "trying again: " + troubles.brief(why), false);
    }
  }

  private int told(List<Fetch.Result> results) {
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
    System.out.flush();
    troubles()
        .problems(results.stream().flatMap(result -> result.troubles().stream()).toList())
        .forEach(problem ->
            System.err.print(
                ErrorText.render(
                    problem, Views.look(Terminal.Stream.ERR, environment, Operator.unknown()))));
    if (complete == results.size()) {
      return ExitCode.OK;
    }
    return complete == 0 ? ExitCode.FAILED : ExitCode.PARTIAL;
  }

  private FetchTroubles troubles() {
    return new FetchTroubles(
        again(versions.toArray(String[]::new)),
        from.equals(OFFICIAL)
            ? Optional.empty()
            : Optional.of(Next.kubegraft(words(versions, "")).as("takes it from " + OFFICIAL)));
  }

  /// The same command for these versions.
  private Next again(String... wanted) {
    return Next.kubegraft(
        words(List.of(wanted), from.equals(OFFICIAL) ? "" : " --from " + shown()));
  }

  /// A login in the address is left for the operator to fill in.
  private String shown() {
    String bare = FetchTroubles.withoutLogin(from);
    return bare.equals(from)
        ? Shell.word(from)
        : Shell.word(bare.replaceFirst("//", "//USER:PASSWORD@"));
  }

  private String words(List<String> wanted, String site) {
    return "fetch "
        + wanted.stream().map(Shell::word).collect(Collectors.joining(" "))
        + " --into "
        + Shell.word(into.toString())
        + site
        + architectures.stream().map(each -> " --arch " + each).collect(Collectors.joining());
  }
}
