package io.kubegraft.cli.upgrade;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.OptionalInventory;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.fetch.AskedRelease;
import io.kubegraft.operation.fetch.Downloads;
import io.kubegraft.operation.fetch.FetchForInventory;
import io.kubegraft.operation.fetch.FetchFromNode;
import io.kubegraft.operation.fetch.FetchTroubles;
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
import io.kubegraft.remote.Fleet;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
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
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft fetch`: the official programs and images of a release, for clusters that can't
/// download them, and for upgrades. Contacts no host of a cluster, unless `--from-node` names one.
@Command(
    name = "fetch",
    description = {
      "Download release artifacts for an offline upgrade or create.",
      "Downloads kubeadm, kubelet, kubectl, the control plane and kube-proxy images, and"
          + " the matching etcd, containerd, runc and CoreDNS. With -i instead of a VERSION, downloads all that create needs for that inventory, from its mirrors. Existing files are kept, and the"
          + " same command resumes an interrupted download. Proxies: HTTPS_PROXY, HTTP_PROXY,"
          + " NO_PROXY."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every release was downloaded completely",
      "3:invalid command line; nothing was downloaded",
      "4:with -i, a file is missing. Otherwise nothing was downloaded: the site or node does not respond or has no such version,"
          + " or the directory is not writable",
      "5:some releases are complete, and something else is missing",
      "6:no release is complete",
      "130:stopped with Ctrl-C; the same command resumes"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # For a new cluster",
      "  kubegraft fetch -i inventory.ini --into releases",
      "  # The newest 1.36, and 1.37.2, for arm64, from a mirror of dl.k8s.io",
      "  kubegraft fetch 1.36 1.37.2 --into releases --arch arm64 --from https://mirror.example.org",
      "  # Without internet access: copy what a control plane runs, from any cluster",
      "  kubegraft fetch 1.37 --into releases --from-node k8s-node1 -i inventory.ini"
    })
public final class FetchCommand implements Callable<Integer>, InventoryCommand {
  private static final List<String> OF_SITES =
      List.of("--from", "--github", "--registry", "--arch");
  private static final List<String> OF_BOTH = List.of("--into", "--keep", "--with");

  private final Map<String, String> environment;
  private final Patience patience;

  @Parameters(
      arity = "0..*",
      paramLabel = "VERSION",
      description = "For example 1.37 (its newest patch release) or 1.37.2.")
  private List<String> versions = new ArrayList<>();

  @Option(
      names = "--into",
      paramLabel = "DIR",
      description =
          "Output directory; each release gets a subdirectory (default with -i: releases).")
  private Path into = Path.of("releases");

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

  @Option(
      names = "--from-node",
      paramLabel = "HOST",
      description =
          "Copy them over SSH from a control plane that runs this version, instead of downloading.")
  private Optional<String> node = Optional.empty();

  @Mixin private OptionalInventory inventoryOptions = new OptionalInventory();
  @Mixin private SshOptions ssh = new SshOptions();
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CompanionOptions beside = new CompanionOptions();

  @Option(
      names = "--arch",
      paramLabel = "amd64|arm64",
      converter = ArchitectureChoice.class,
      completionCandidates = ArchitectureChoice.Names.class,
      description = "Target architecture. Repeatable (default: amd64).")
  private List<Architecture> architectures = new ArrayList<>();

  public FetchCommand() {
    this(System.getenv(), Patience.USUAL);
  }

  public FetchCommand(Map<String, String> environment, Patience patience) {
    this.environment = environment;
    this.patience = patience;
  }

  /// A command for a site knows no login.
  @Override
  public Operator operator() {
    if (isForInventory()) {
      return inventoryOptions.operator(ssh).changingBy(CommandLineText.planned(spec));
    }
    return node.isPresent() ? inventoryOptions.operator(ssh) : Operator.unknown();
  }

  @Override
  public Integer call() {
    Set<Architecture> machines =
        new LinkedHashSet<>(architectures.isEmpty() ? List.of(Architecture.AMD64) : architectures);
    if (isForInventory()) {
      return forInventory(machines);
    }
    if (versions.isEmpty() || !isGiven("--into")) {
      throw new InputException(
          "fetch needs a VERSION and --into DIR, or an inventory",
          Next.here("kubegraft fetch 1.37 --into releases")
              .then(Next.here("kubegraft fetch -i inventory.ini")));
    }
    refuseMixedOptions();
    List<AskedRelease> asked =
        versions.stream().map(word -> AskedRelease.of(word, this::again)).toList();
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
      if (node.isPresent()) {
        return fromNode(node.get(), asked, companions, downloads);
      }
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

  private boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  private boolean isForInventory() {
    return versions.isEmpty() && node.isEmpty() && inventoryOptions.isGiven();
  }

  private int forInventory(Set<Architecture> machines) {
    for (String option : List.of("--from", "--github", "--registry", "--keep", "--with")) {
      if (isGiven(option)) {
        throw new InputException(
            option + " needs a VERSION",
            Next.words("omit it: the inventory's variables name the versions and mirrors"));
      }
    }
    FetchForInventory.fetch(inventoryOptions.read(List.of()), into, machines)
        .forEach(System.out::println);
    return ExitCode.OK;
  }

  private void refuseMixedOptions() {
    for (OptionSpec given : spec.commandLine().getParseResult().matchedOptions()) {
      String name = given.longestName();
      if (!OF_BOTH.contains(name) && OF_SITES.contains(name) == node.isPresent()) {
        throw new InputException(
            name + (node.isPresent() ? " can't be used with" : " is only for") + " --from-node",
            Next.words("omit it"));
      }
    }
  }

  private int fromNode(
      String named, List<AskedRelease> asked, Companions companions, Downloads downloads) {
    if (asked.size() > 1) {
      throw new InputException("a node has only one version", again(versions.getLast()));
    }
    Inventory inventory = inventoryOptions.read(List.of(named));
    String name = inventoryOptions.select(inventory, List.of(named)).getFirst();
    try (Fleet fleet = ssh.fleet(inventory, List.of(name))) {
      FetchFromNode fetch = new FetchFromNode(fleet.host(name), into, companions, this::again);
      FetchFromNode.Taken taken = downloads.showing(view -> fetch.take(asked.getFirst(), view));
      return told(List.of(taken.release()), taken.companions());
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
                    ? ": nothing was downloaded, all files were present"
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
                    ? isSpared(got)
                        ? " is not available; only hosts with an old glibc need it"
                        : " is missing"
                    : got.isNew() ? " is new" : " was already present")));
    System.out.flush();
    List<Trouble> troubles =
        Stream.concat(
                results.stream().flatMap(result -> result.troubles().stream()),
                companions.stream()
                    .filter(got -> !isSpared(got))
                    .flatMap(got -> got.trouble().stream()))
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

  /// A mirror has only the archive of containerd that its owner's hosts take.
  private static boolean isSpared(Downloads.Got got) {
    return got.file().isStatic() && got.trouble().filter(Trouble::isAbsence).isPresent();
  }

  private FetchTroubles troubles() {
    return new FetchTroubles(
        again(versions.toArray(String[]::new)),
        sites().equals(Sites.OFFICIAL)
            ? Optional.empty()
            : Optional.of(
                Next.kubegraft(words(versions, "")).as("downloads it from the official sites")));
  }

  /// The same command for these versions.
  private Next again(String... wanted) {
    return Next.kubegraft(
        words(
            List.of(wanted),
            node.map(name -> " --from-node " + Shell.word(name)).orElse("")
                + mirror("--from", from, Sites.OFFICIAL.kubernetes())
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
