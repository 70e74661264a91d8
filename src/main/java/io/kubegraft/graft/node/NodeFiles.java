package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.copy.DonorDigests;
import io.kubegraft.graft.copy.Owners;
import io.kubegraft.graft.copy.PresentFiles;
import io.kubegraft.graft.copy.Rewrite;
import io.kubegraft.graft.copy.Texts;
import io.kubegraft.graft.copy.Traces;
import io.kubegraft.graft.copy.TrustedCas;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.graft.join.Registration;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.Digests;
import io.kubegraft.plan.node.FirstWorker;
import io.kubegraft.plan.node.KubeletEnv;
import io.kubegraft.plan.node.NodeFile;
import io.kubegraft.plan.node.Registries;
import io.kubegraft.plan.node.StagedFiles;
import io.kubegraft.plan.step.Action.CopyNodeFiles;
import io.kubegraft.plan.step.MachineFlags;
import io.kubegraft.plan.step.MadeFile;
import io.kubegraft.plan.step.PlannedFile;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Brings the donor's node files to a newcomer.
///
/// Texts (small, not executable) pass through memory, are rewritten and searched for what is left
/// of the donor's identity; one trace, and nothing is written. Programs and the site's files go as
/// they are, in one stream from the donor to the newcomer. Whatever is there already with the same
/// content is not sent again. A text is replaced whole; a program that was cut off is found by its
/// size or its SHA-256 and sent again.
public final class NodeFiles implements Work {
  /// How the names of what is copied here begin, for {@link CopyRoutes}.
  static final String PROGRAMS = "binaries of ";

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final int LISTING_ATTEMPTS = 3;

  private final ProgramStream stream;
  private final DonorFiles donors;
  private final DonorDigests donorDigests;
  private final Host donor;
  private final Host newcomer;
  private final CopyNodeFiles action;
  private final Registration registration;
  private final Brought brought;
  private final StagedHost record;
  private boolean staging;

  /// Whether `--stage` was at the host, in this run or an earlier one.
  private boolean staged;

  /// What the check found, for `act` to work off.
  private Need need = Need.NOTHING;

  public NodeFiles(
      CopyRoutes routes, DonorFiles donors, Host donor, Host newcomer, CopyNodeFiles action) {
    this.stream =
        new ProgramStream(
            routes,
            PROGRAMS
                + donor.name()
                + (action.firstWorker() ? " for a worker " : " ")
                + action.extras(),
            donor,
            newcomer);
    this.donors = donors;
    this.donorDigests = routes.donorDigests();
    this.donor = donor;
    this.newcomer = newcomer;
    this.action = action;
    this.registration = new Registration(action.labels(), action.taints());
    this.brought = new Brought(newcomer);
    this.record = new StagedHost(newcomer);
  }

  /// Only the files that the action lists, and no credential.
  public static Work staging(
      CopyRoutes routes, DonorFiles donors, Host donor, Host newcomer, CopyNodeFiles action) {
    NodeFiles files = new NodeFiles(routes, donors, donor, newcomer, action);
    files.staging = true;
    return files;
  }

  /// The donor's listing is up to a minute old, so it is read again if a file no longer matches it.
  @Override
  public boolean check() {
    for (int attempt = 1; ; attempt++) {
      NodeModel listing = donors.of(donor, action.extras());
      try {
        return check(listing);
      } catch (OutdatedListingException e) {
        donors.discard(donor, action.extras(), listing);
        if (attempt == LISTING_ATTEMPTS) {
          throw changedOnDonor(e.path);
        }
      }
    }
  }

  private StepException changedOnDonor(String path) {
    return new StepException(
        Code.COPY_FAILED,
        "%s: %s changed while it was copied to %s, or can't be read"
            .formatted(donor.name(), path, newcomer.name()),
        Next.on(donor.name(), "ls -l " + Shell.word(path))
            .as("wait until nothing writes to it")
            .thenApply());
  }

  private boolean check(NodeModel all) {
    all.extras(action.extras())
        .forEach((path, extra) ->
            extra
                .trouble()
                .ifPresent(why -> {
                  throw new StepException(
                      Code.COPY_FAILED, donor.name() + ": " + path + " " + why, Next.plan());
                }));
    staged = record.paths().isPresent();
    Set<String> elsewhere = new HashSet<>(action.installed());
    if (staged && !staging) {
      // Weeks may have passed, and a package's version says nothing of who has changed its
      // programs.
      all.settings().owned().forEach(it -> it.files().forEach(elsewhere::remove));
    }
    NodeModel read =
        all.with(all.files().stream().filter(file -> !elsewhere.contains(file.path())).toList());
    NodeModel donors = action.firstWorker() ? FirstWorker.files(read) : read;
    Map<String, String> texts = texts(donors);
    NodeModel model = staging ? onlyStaged(donors, texts) : withMade(donors, texts);
    Map<String, ModelFile> models = byPath(model);
    List<String> paths = new ArrayList<>(models.keySet());
    texts.keySet().stream().filter(path -> !models.containsKey(path)).forEach(paths::add);
    PresentFiles present = PresentFiles.on(newcomer, paths);
    model.files().forEach(present::requireNoObstacle);

    Map<String, String> found =
        PresentFiles.digests(newcomer, texts.keySet().stream().filter(present::has).toList());
    Map<String, String> missingTexts = new LinkedHashMap<>();
    texts.forEach((path, text) -> {
      ModelFile file = models.get(path);
      boolean same = sha256(text).equals(found.get(path));
      // The model has no /etc/hosts: that one keeps the owner and mode that it has.
      if (!same || (file != null && !present.isLike(file))) {
        missingTexts.put(path, text);
      }
    });
    need =
        new Need(
            model,
            missingTexts,
            present.unlike(
                same -> donorDigests.of(donor, same),
                newcomer,
                model.files().stream().filter(file -> isProgram(file, texts)).toList()),
            model.files().stream()
                .filter(file -> file.kind() != ModelFile.Kind.FILE)
                .filter(file -> !present.isLike(file))
                .toList());
    return !staged && need.isEmpty() && !brought.needsReload() && notTrusted().isEmpty();
  }

  /// @param texts lose the others, and their credentials
  private NodeModel onlyStaged(NodeModel donors, Map<String, String> texts) {
    Set<String> listed =
        action.files().stream()
            .map(PlannedFile::path)
            .filter(StagedFiles::includes)
            .collect(Collectors.toSet());
    texts.keySet().removeIf(path -> !listed.contains(path) && !HostsFile.isOne(path));
    texts.replaceAll(
        (path, text) -> listed.contains(path) ? StagedFiles.withoutCredentials(text) : text);
    return donors.with(
        donors.files().stream()
            .filter(file ->
                file.kind() == ModelFile.Kind.FOLDER
                    ? listed.stream().anyMatch(path -> path.startsWith(file.path() + "/"))
                    : listed.contains(file.path())
                        && (!isProgram(file, texts) || mayGoAsItIs(file.path())))
            .toList());
  }

  private boolean mayGoAsItIs(String path) {
    return StagedFiles.isProgram(path)
        || donor
            .readText(path)
            .filter(text -> text.equals(StagedFiles.withoutCredentials(text)))
            .isPresent();
  }

  /// CAs that it got, that the donor trusts and it does not.
  private List<String> notTrusted() {
    return TrustedCas.notTrusted(
        newcomer,
        need.model().files().stream()
            .map(ModelFile::path)
            .filter(need.model().site().trusted()::contains)
            .toList());
  }

  /// @param texts get those that are made, too
  private NodeModel withMade(NodeModel donors, Map<String, String> texts) {
    action.made().stream()
        .filter(made -> made.file().kind() == ModelFile.Kind.FILE)
        .forEach(made -> texts.put(made.file().path(), made.text()));
    return donors.with(
        Stream.concat(donors.files().stream(), action.made().stream().map(MadeFile::file))
            .toList());
  }

  private static Map<String, ModelFile> byPath(NodeModel model) {
    Map<String, ModelFile> files = new LinkedHashMap<>();
    model.files().forEach(file -> files.put(file.path(), file));
    return files;
  }

  @Override
  public String act(Progress progress) {
    if (staged) {
      dropOutdated();
    }
    remember();
    progress.at("creating users and directories");
    frame();
    if (!need.programs().isEmpty()) {
      stream.send(need.programs(), progress);
    }
    progress.at("writing configuration files");
    write();
    brought.reload();
    if (staged && !staging) {
      record.forget();
    }
    return "configuration files: " + need.texts().size() + ", " + stream.inWords(need.programs());
  }

  /// What was staged, and the donor no longer has.
  private void dropOutdated() {
    record.outdate(donors.of(donor, action.extras()));
    // Kubespray's block, with its line for this host, is replaced as a whole.
    if (brought.hostsLines().stream()
        .anyMatch(line ->
            !line.startsWith("#")
                && !action.hostsLines().contains(line)
                && !need.model().hostsBlock().contains(line)
                && !action.to().addresses().contains(line.split("\\s")[0]))) {
      brought.giveBack();
      check();
    }
  }

  /// Before anything is written.
  private void remember() {
    Set<String> site = need.model().site().paths();
    // Also those that need no copy: a file that the host has just like the donor is its own.
    brought.remember(
        need.model().files().stream().map(ModelFile::path).filter(site::contains).toList());
    if (staging) {
      // A host that never joins gets its own runtime back.
      List<String> ours = record.paths().orElse(List.of());
      brought.remember(
          Stream.concat(
                  need.texts().keySet().stream(), need.programs().stream().map(ModelFile::path))
              .filter(path -> !ours.contains(path) && !HostsFile.isOne(path))
              .toList());
    }
    Map<String, String> hosts = new LinkedHashMap<>(need.texts());
    hosts.keySet().removeIf(path -> !HostsFile.isOne(path));
    if (!hosts.isEmpty()) {
      brought.rememberHosts(hosts);
    }
  }

  @Override
  public void verify(Progress progress) {

    verifyPrograms();
    List<String> notTrusted = notTrusted();
    if (!notTrusted.isEmpty()) {
      throw new StepException(
          Code.NODE_FILE,
          "%s: these CAs were copied, and %s trusts them, but they are not in this host's bundle: %s"
              .formatted(newcomer.name(), donor.name(), String.join(", ", notTrusted)),
          Next.words("install the package ca-certificates on " + newcomer.name()).thenApply());
    }
    Map<String, String> found = PresentFiles.digests(newcomer, need.texts().keySet());
    for (var text : need.texts().entrySet()) {
      if (!sha256(text.getValue()).equals(found.get(text.getKey()))) {
        throw new StepException(
            Code.COPY_FAILED,
            "%s: %s does not have the content that was just written"
                .formatted(newcomer.name(), text.getKey()),
            Next.on(newcomer.name(), "ls -l " + Shell.word(text.getKey())).thenApply());
      }
    }
  }

  /// A binary of another size than listed points to the newcomer's disk only if the donor's own is
  /// unchanged.
  private void verifyPrograms() {
    try {
      stream.verify(need.programs());
    } catch (StepException e) {
      PresentFiles now =
          PresentFiles.behindLinks(donor, need.programs().stream().map(ModelFile::path).toList());
      for (ModelFile program : need.programs()) {
        if (now.size(program.path()) != program.size()) {
          throw changedOnDonor(program.path());
        }
      }
      throw e;
    }
  }

  /// The newcomer's texts, by path: the donor's, rewritten.
  private Map<String, String> texts(NodeModel model) {
    List<ModelFile> candidates =
        model.files().stream()
            .filter(file -> NodeFile.isRead(file, model) || isWorkersCalicoctl(file.path()))
            .toList();
    String script =
        "# read the configuration files\nfor f in "
            + Shell.words(candidates.stream().map(ModelFile::path).toList())
            + "; do base64 < \"$f\" | tr -d '\\n'; echo; done";
    List<String> contents = donor.must(script, LIMIT).lines().toList();
    if (contents.size() != candidates.size()) {
      throw new StepException(
          Code.COPY_FAILED,
          donor.name() + ": its files changed while they were read",
          Next.apply());
    }
    Rewrite rewrite =
        new Rewrite(action.from(), action.to(), Registries.onDonor(model, action.from()));
    KubeletEnv none = new KubeletEnv("", model.kubelet().unit());
    Map<String, String> texts = new LinkedHashMap<>();
    List<String> traces = new ArrayList<>();
    for (int i = 0; i < candidates.size(); i++) {
      ModelFile file = candidates.get(i);
      String path = file.path();
      byte[] bytes = Base64.getDecoder().decode(contents.get(i));
      if (bytes.length != file.size()) {
        throw new OutdatedListingException(path);
      }
      Optional<String> read =
          Texts.decode(bytes).map(text -> MachineFlags.without(text, action.labels().keySet()));
      if (read.isEmpty()) {
        // Not a text, whatever its size: it goes with the programs, as it is.
        continue;
      }
      if (isWorkersCalicoctl(path)) {
        texts.put(path, FirstWorker.calicoctl(read.get()));
        continue;
      }
      String text =
          NodeFile.carriesIdentity(path)
              ? rewrite.apply(read.get())
              : rewrite.withNewcomerInLists(read.get());
      if (path.equals(none.path())) {
        text = kubeletEnv(read.get(), model, rewrite);
      }
      if (action.firstWorker() && path.equals("/etc/kubernetes/kubelet-config.yaml")) {
        text = FirstWorker.reserving(text);
      }
      rewrite
          .traces(text)
          .forEach(trace ->
              traces.add(
                  path + ": " + (NodeFile.isSecret(file) ? "(readable only by root)" : trace)));
      texts.put(path, text);
    }
    if (none.carrier().isPresent() && !texts.containsKey(none.path())) {
      String text = kubeletEnv("", model, rewrite);
      rewrite
          .traces(text)
          .forEach(trace -> traces.add("/var/lib/kubelet/kubeadm-flags.env: " + trace));
      texts.put(none.path(), text);
    }
    Traces.refuse(
        donor.name(),
        newcomer.name(),
        traces,
        Next.words("check these files on " + donor.name())
            .then(Next.kubegraft("plan --donor HOST").as("or another donor")));
    texts.putAll(HostsFile.wanted(model, rewrite, action.hostsLines(), newcomer));
    return texts;
  }

  private boolean isWorkersCalicoctl(String path) {
    return action.firstWorker() && path.endsWith("/calicoctl.sh");
  }

  private String kubeletEnv(String donors, NodeModel model, Rewrite rewrite) {
    KubeletEnv env =
        new KubeletEnv(donors, model.kubelet().unit()).withKubeadms(model.kubelet().kubeadmFlags());
    return registration.into(
        new KubeletEnv(rewrite.apply(env.text()), env.unit())
            .withProviderId(action.to().providerId()),
        donor.name());
  }

  private static boolean isProgram(ModelFile file, Map<String, String> texts) {
    return file.kind() == ModelFile.Kind.FILE && !texts.containsKey(file.path());
  }

  /// Owners, folders and links.
  private void frame() {
    TreeSet<String> owners = new TreeSet<>();
    TreeSet<String> groups = new TreeSet<>();
    need.model()
        .files()
        .forEach(file -> {
          owners.add(file.owner());
          groups.add(file.group());
        });
    Owners.make(donor, newcomer, owners, groups);
    StringBuilder script = new StringBuilder("# create directories and links\nset -eu\n");
    for (ModelFile file : need.frame()) {
      switch (file.kind()) {
        case FOLDER ->
            script.append(
                "install -d -o %s -g %s -m %s %s\n"
                    .formatted(
                        Shell.quote(file.owner()),
                        Shell.quote(file.group()),
                        file.mode(),
                        Shell.quote(file.path())));
        case LINK ->
            script.append(
                "mkdir -p \"$(dirname %1$s)\"; ln -sfn %2$s %1$s\n"
                    .formatted(Shell.quote(file.path()), Shell.quote(file.link().orElseThrow())));
        case FILE -> throw new IllegalStateException("a file is no part of the frame: " + file);
      }
    }
    newcomer.must(script.toString(), LIMIT);
  }

  private void write() {
    StringBuilder script =
        new StringBuilder(Script.of("write configuration files", "graft/node/put-text.sh").text());
    Map<String, ModelFile> models = byPath(need.model());
    need.texts()
        .forEach((path, text) -> {
          ModelFile model = models.get(path);
          String owner = model == null ? "root:root" : model.owner() + ":" + model.group();
          String mode = model == null ? "644" : model.mode();
          script.append(
              "put %s %s %s <<'END'\n%s\nEND\n"
                  .formatted(
                      Shell.quote(path),
                      Shell.quote(owner),
                      mode,
                      Base64.getMimeEncoder(76, new byte[] {'\n'})
                          .encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        });

    script.append(ProgramStream.toDisk(List.copyOf(need.texts().keySet())));
    // On a blank host, starting the runtime reloads the units.
    script.append(
        "if systemctl is-active --quiet containerd kubelet; then systemctl daemon-reload; fi\n");
    newcomer.must(script.toString(), LIMIT);
  }

  private static String sha256(String text) {
    return Digests.sha256(text.getBytes(StandardCharsets.UTF_8));
  }

  /// A file of the donor does not have the size that it was listed with.
  private static final class OutdatedListingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String path;

    OutdatedListingException(String path) {
      super(path);
      this.path = path;
    }
  }

  private record Need(
      NodeModel model, Map<String, String> texts, List<ModelFile> programs, List<ModelFile> frame) {
    static final Need NOTHING =
        new Need(
            new NodeModel(
                "",
                "",
                List.of(),
                Map.of(),
                "",
                List.of(),
                List.of(),
                "",
                Optional.empty(),
                "",
                List.of(),
                NodeModel.Settings.NONE,
                new NodeModel.Kubelet("", "", "", false)),
            Map.of(),
            List.of(),
            List.of());

    boolean isEmpty() {
      return texts.isEmpty() && programs.isEmpty() && frame.isEmpty();
    }
  }
}
