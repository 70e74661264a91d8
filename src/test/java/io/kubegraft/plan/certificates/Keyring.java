package io.kubegraft.plan.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.certificates.SharedKey;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.observe.host.EncryptionFile;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Who trusts and uses the `old` and the `new` of one thing that is rotated, and what each step
/// does to that: a list of changes, between any two of which a run may be killed.
public final class Keyring {

  private static final String OLD = "old";
  private static final String NEW = "new";
  private static final String CA = "/pki/ca.crt";
  private static final Pattern KEY = Pattern.compile("name: (\\S+)\\s+secret: (\\S+)");

  /// One host. For the encryption key, what it trusts and signs with is `NAME=SECRET`.
  public static final class OnHost {
    public boolean node;
    public boolean plane;
    public boolean member;
    public List<String> file = List.of(OLD);
    public List<String> loaded = List.of(OLD);
    public String signs = OLD;
    public String client = OLD;
    public String server = OLD;
    public boolean copies;
    public boolean unproven;
    public final Set<String> marks = new TreeSet<>();

    List<HostTrust.Place> otherKubeconfigs = List.of();
    List<HostTrust.Place> otherPlaces = List.of();
    String called = "";

    boolean isCore() {
      return plane || member;
    }
  }

  public final Rotated what;
  public final Map<String, OnHost> hosts = new TreeMap<>();
  public final Set<String> off = new TreeSet<>();
  public final List<Rotation> rotations = new ArrayList<>();
  ApiPods pods = ApiPods.NONE;
  List<String> secrets = List.of();

  /// What pods have read, of the CA; and what has signed or written tokens and stored values.
  public List<String> podsTrust = List.of(OLD);

  public final Set<String> stored = new TreeSet<>();

  /// Workers that the operator has given up for a while.
  public final Set<String> lockedOut = new TreeSet<>();

  private final String encryption;

  /// @param name of the encryption key
  public Keyring(Rotated what, String name) {
    this.what = what;
    this.encryption =
        "resources:\n- resources: [secrets]\n  providers:\n  - secretbox:\n      keys:\n      - name: %s\n        secret: old\n"
            .formatted(name);
    stored.add(what == Rotated.ENCRYPTION_KEY ? keys(encryption).getFirst() : OLD);
  }

  private static List<String> keys(String text) {
    return KEY.matcher(text).results().map(it -> it.group(1) + "=" + it.group(2)).toList();
  }

  public void add(String name, boolean node, boolean plane, boolean member) {
    OnHost host = new OnHost();
    host.called = name;
    host.node = node;
    host.plane = plane;
    host.member = member;
    host.file = host.loaded = List.copyOf(stored);
    host.signs = host.file.getFirst();
    hosts.put(name, host);
  }

  public OnHost on(String name) {
    return Objects.requireNonNull(hosts.get(name));
  }

  private boolean takesPart(OnHost host) {
    return switch (what) {
      case ETCD_CA -> host.isCore();
      case FRONT_PROXY_CA -> host.plane;
      default -> host.node;
    };
  }

  public Rounds.Found found(ClusterState state) {
    SortedMap<String, HostCertificates> read = new TreeMap<>();
    SortedMap<String, Problem> unread = new TreeMap<>();
    SortedMap<String, SharedKey> keys = new TreeMap<>();
    hosts.forEach((name, host) -> {
      if (off.contains(name)) {
        unread.put(
            name, new Problem(Code.SSH_UNREACHABLE, "no route to host", Next.on(name, "true")));
        return;
      }
      read.put(name, certificates(name, host));
      if (host.plane && !what.isCa()) {
        boolean encrypts = what == Rotated.ENCRYPTION_KEY;
        keys.put(
            name,
            new SharedKey(
                "/pki/key",
                encrypts ? "" : "/pki/sa.pub",
                "same",
                encrypts && encryption.contains("name: key\n"),
                shown(host),
                Optional.empty()));
      }
    });
    return new Rounds.Found(
        state,
        new CertificateSurvey(Surveys.NOW, read, unread),
        Set.of(),
        List.copyOf(rotations),
        keys,
        pods,
        secrets);
  }

  private Set<Stage> shown(OnHost host) {
    Set<Stage> shown = new HashSet<>(host.copies ? Set.of(Stage.KEYS) : Set.of());
    if (host.file.stream().anyMatch(key -> key.endsWith(NEW))) {
      shown.add(Stage.TRUST);
    }
    String signs = what == Rotated.ENCRYPTION_KEY ? host.file.getFirst() : host.signs;
    if (!rotations.isEmpty() && signs.endsWith(kept())) {
      shown.add(Stage.USE);
    }
    return shown;
  }

  private HostCertificates certificates(String name, OnHost host) {
    List<HostCertificate> all = new ArrayList<>();
    boolean ours = what.isCa() && takesPart(host);
    List<String> cas = ours ? host.file : List.of();
    boolean holder = what == Rotated.ETCD_CA ? host.member : host.plane;
    cas.forEach(
        ca -> all.add(one(CertificateUse.CA, CA, ca, ca, holder && ca.equals(host.signs), false)));
    if (ours && host.copies) {
      all.add(one(CertificateUse.CA, CA + what.from(), OLD, OLD, true, false));
      all.add(one(CertificateUse.CA, CA + what.to(), NEW, NEW, true, false));
    }
    Stream.of(
            host.node ? List.of(CertificateUse.KUBELET_CLIENT) : List.<CertificateUse>of(),
            host.plane ? Surveys.OF_CONTROL_PLANE : List.<CertificateUse>of(),
            host.plane ? List.of(CertificateUse.FRONT_PROXY_CLIENT) : List.<CertificateUse>of(),
            host.member ? List.of(CertificateUse.ETCD_SERVER) : List.<CertificateUse>of())
        .flatMap(List::stream)
        .forEach(use -> {
          boolean rotated = ours && Rotated.caOf(use) == what;
          String issuer = !rotated ? "other" : use.isCheckedByOthers() ? host.server : host.client;
          all.add(
              one(
                  use,
                  "/pki/" + use.id(),
                  "system:node:" + host.called,
                  issuer,
                  true,
                  rotated && host.unproven && issuer.equals(host.signs)));
        });
    List<HostTrust.Place> places =
        ours
            ? List.of(
                new HostTrust.Place(
                    CA, "", cas.stream().collect(Collectors.toMap(ca -> ca, _ -> Long.MAX_VALUE))))
            : host.otherPlaces;
    return new HostCertificates(
        all,
        List.of(),
        Map.of(),
        Set.of(),
        Map.of(),
        0,
        name,
        "v1.35.4",
        true,
        1_000_000,
        new HostTrust(places, host.otherKubeconfigs, host.marks, CA, false, Map.of(), Map.of()));
  }

  private static HostCertificate one(
      CertificateUse use,
      String path,
      String name,
      String issuer,
      boolean hasKey,
      boolean unproven) {
    long ends = Surveys.NOW + 100 * HostCertificate.DAY;
    return new HostCertificate(
        use,
        path,
        path + ".key",
        "",
        name,
        Set.of("system:nodes"),
        use == CertificateUse.APISERVER ? List.of("10.200.70.14", "kubernetes") : List.of(),
        "1f",
        0,
        ends,
        name,
        Optional.of(issuer),
        hasKey,
        Optional.of(ends).filter(_ -> unproven),
        List.of());
  }

  /// Nobody is ever refused, and nothing is ever unreadable.
  public void assertAllWorks() {
    List<OnHost> all =
        hosts.entrySet().stream()
            .filter(it -> !lockedOut.contains(it.getKey()))
            .map(Map.Entry::getValue)
            .filter(host -> what.isCa() ? takesPart(host) : host.plane)
            .toList();
    for (OnHost checking : all) {
      for (OnHost host : all) {
        List<String> shown = new ArrayList<>(what.isCa() ? List.of() : stored);
        if (what.isCa()
            && (what == Rotated.CA || host.plane)
            && (checking.isCore() || host.isCore())) {
          shown.add(what == Rotated.FRONT_PROXY_CA ? host.server : host.client);
        }
        if (what == Rotated.CA ? host.plane : what == Rotated.ETCD_CA && host.member) {
          shown.add(host.server);
          assertThat(what == Rotated.ETCD_CA || podsTrust.contains(host.server))
              .as("pods trust the API")
              .isTrue();
        }
        // A program may restart at any time.
        assertThat(checking.loaded).as("trusted by what runs").containsAll(shown);
        assertThat(checking.file).as("trusted by the files").containsAll(shown);
      }
    }
  }

  /// Only this one is left, everywhere.
  public void assertOnly(String kept) {
    assertThat(rotations).isEmpty();
    for (OnHost host : hosts.values()) {
      assertThat(host.copies).isFalse();
      if (what.isCa() ? takesPart(host) : host.plane) {
        assertThat(host.loaded).singleElement().asString().endsWith(kept);
        assertThat(host.loaded.getFirst().startsWith("key="))
            .isEqualTo(what == Rotated.ENCRYPTION_KEY && encryption.contains("name: key\n"));
      }
    }
  }

  public List<Runnable> changes(String name, TrustAction action) {
    OnHost host = on(name);
    return switch (action) {
      case TrustAction.Begin begin ->
          List.of(() ->
              save(
                  rotations.stream()
                      .findFirst()
                      .orElse(Rotation.begun(what, "1"))
                      .toward(begin.back())));
      case TrustAction.Keys keys ->
          List.of(
              () -> {
                assertThat(keys.own().equals(keys.donor()) || on(keys.donor().host()).copies)
                    .isTrue();
                host.copies = true;
              },
              () -> host.marks.add(rotation().mark(Stage.KEYS)));
      case TrustAction.Gate gate -> List.of(() -> gate(gate));
      case TrustAction.Turn turn ->
          List.of(
              () -> write(host, turn),
              () -> load(host, turn),
              () -> host.unproven = false,
              () -> host.marks.add(rotation().mark(turn.stage())));
      case TrustAction.RestartPods _ ->
          List.of(() -> {
            podsTrust = what == Rotated.CA ? host.loaded : podsTrust;
            if (what == Rotated.SERVICE_ACCOUNT_KEY) {
              storeAgain();
            }
          });
      case TrustAction.RenewalTimer(boolean suspend) ->
          List.of(
              () -> host.marks.add(suspend ? HostTrust.TIMER_SUSPENDED : HostTrust.TIMER_ACTIVE),
              () ->
                  host.marks.remove(suspend ? HostTrust.TIMER_ACTIVE : HostTrust.TIMER_SUSPENDED));
      case TrustAction.Rewrite _ -> List.of(this::storeAgain);
      case TrustAction.Forget _ -> List.of(() -> host.copies = false);
      case TrustAction.End _ -> List.of(rotations::clear);
      case TrustAction.Publish _, TrustAction.TokenSecrets _, TrustAction.Spread _ ->
          List.of(() -> {});
    };
  }

  private void storeAgain() {
    stored.clear();
    hosts.values().stream().filter(host -> host.plane).forEach(host -> stored.add(host.signs));
  }

  private Rotation rotation() {
    return rotations.getFirst();
  }

  private void save(Rotation rotation) {
    rotations.clear();
    rotations.add(rotation);
  }

  private String kept() {
    return rotation().back() ? OLD : NEW;
  }

  /// No plan comes to a gate that objects.
  private void gate(TrustAction.Gate gate) {
    CaChange change = new CaChange(kept(), rotation().back() ? NEW : OLD);
    gate.hosts()
        .forEach(name ->
            assertThat(change.objection(gate.stage(), certificates(name, on(name))))
                .as(name)
                .isEmpty());
    lockedOut.addAll(gate.absent());
    save(rotation().at(gate.stage(), gate.absent()));
  }

  private void write(OnHost host, TrustAction.Turn turn) {
    Stage stage = turn.stage();
    assertThat(rotation().allows(stage, !what.isCa() && stage != Stage.TOKENS))
        .as("%s at %s", stage, rotation())
        .isTrue();
    assertThat(on(turn.source().host()).copies).as("both keys are there").isTrue();
    if (what == Rotated.ENCRYPTION_KEY) {
      host.file = keys(EncryptionFile.of(encryption).at(stage, rotation(), NEW));
    } else if (stage != Stage.TOKENS) {
      host.file = stage == Stage.DROP ? List.of(kept()) : List.of(OLD, NEW);
      host.signs = stage == Stage.USE ? kept() : host.signs;
    }
    for (CertificateAction.Item item : turn.items()) {
      assertThat(on(item.signer().orElseThrow().host()).signs)
          .as("its signer has the key")
          .isEqualTo(kept());
      host.server = item.use().isCheckedByOthers() ? kept() : host.server;
      host.client = item.use().isCheckedByOthers() ? host.client : kept();
      host.unproven = true;
    }
  }

  private void load(OnHost host, TrustAction.Turn turn) {
    // The front proxy's CA is read again without a restart.
    if (!turn.readers().all().isEmpty() || what == Rotated.FRONT_PROXY_CA) {
      host.loaded = host.file;
    }
    if (what == Rotated.ENCRYPTION_KEY) {
      host.signs = host.loaded.getFirst();
    }
    if (!what.isCa() && host.plane) {
      stored.add(host.signs);
    }
  }
}
