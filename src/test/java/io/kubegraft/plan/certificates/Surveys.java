package io.kubegraft.plan.certificates;

import static io.kubegraft.cluster.certificates.CertificateUse.ADMIN;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_ETCD_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.APISERVER_LOOPBACK;
import static io.kubegraft.cluster.certificates.CertificateUse.CA;
import static io.kubegraft.cluster.certificates.CertificateUse.CONTROLLER_MANAGER;
import static io.kubegraft.cluster.certificates.CertificateUse.ETCD_SERVER;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_CLIENT;
import static io.kubegraft.cluster.certificates.CertificateUse.KUBELET_SERVING;
import static io.kubegraft.cluster.certificates.CertificateUse.SCHEDULER;
import static io.kubegraft.cluster.certificates.HostCertificate.DAY;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Certificates of the lab's hosts as values, 100 days before they end.
public final class Surveys {
  public static final long NOW = 1_800_000_000;

  public static final List<CertificateUse> OF_WORKER = List.of(KUBELET_CLIENT, KUBELET_SERVING);
  public static final List<CertificateUse> OF_CONTROL_PLANE =
      List.of(
          APISERVER,
          APISERVER_KUBELET_CLIENT,
          APISERVER_ETCD_CLIENT,
          ADMIN,
          CONTROLLER_MANAGER,
          SCHEDULER);

  /// One certificate, to be changed.
  public static final class One {
    public final CertificateUse use;
    public String path;
    public Optional<String> keyPath = Optional.empty();
    public String name = "it";
    public Set<String> groups = Set.of();
    public List<String> altNames = List.of();
    public String serial = "1f";
    public long begins = NOW - 265 * DAY;
    public long ends = NOW + 100 * DAY;
    public String publicKey = "own";
    public Optional<String> issuer = Optional.of("ca");
    public boolean hasKey = true;
    public Optional<Long> replaces = Optional.empty();

    /// Empty where its server shows what its file has.
    public Optional<List<HostCertificate.Shown>> shown = Optional.empty();

    private One(CertificateUse use) {
      this.use = use;
      this.path = "/pki/" + use.id();
    }

    private HostCertificate value() {
      return new HostCertificate(
          use,
          path,
          keyPath.orElse(path + ".key"),
          "",
          name,
          groups,
          altNames,
          serial,
          begins,
          ends,
          publicKey,
          issuer,
          hasKey,
          replaces,
          shown.orElseGet(() -> List.of(new HostCertificate.Shown("127.0.0.1:1", serial, ends))));
    }
  }

  /// One host, to be changed.
  public static final class OnHost {
    public final Map<CertificateUse, One> all = new EnumMap<>(CertificateUse.class);
    public List<String> damaged = List.of();
    public Map<String, Long> started = Map.of();
    public Map<String, String> mounts = Map.of();
    public final Set<String> marks = new TreeSet<>();
    public long skew;
    public String kubelet = "v1.35.4";
    public boolean openssl = true;
    public long freeKb = 1_000_000;
    private final String name;

    private OnHost(String name) {
      this.name = name;
    }

    /// It gets one if it has none.
    public One of(CertificateUse use) {
      return all.computeIfAbsent(use, this::usual);
    }

    private One usual(CertificateUse use) {
      One one = new One(use);
      switch (use) {
        case CA -> {
          one.publicKey = "ca";
          one.begins = NOW - 650 * DAY;
          one.ends = NOW + 3000 * DAY;
        }
        case KUBELET_CLIENT -> {
          one.path = "/pki/kubelet-client-current.pem";
          one.name = "system:node:" + name;
          one.groups = Set.of("system:nodes");
        }
        case KUBELET_SERVING -> {
          one.name = name + "@1";
          one.ends = NOW + 89 * DAY;
          one.issuer = Optional.empty();
        }
        case APISERVER -> one.altNames = List.of("kubernetes");
        case APISERVER_LOOPBACK -> one.path = "";
        default -> {}
      }
      return one;
    }

    public void expire() {
      all.values().stream().filter(one -> one.use != CA).forEach(one -> one.ends = NOW - DAY);
    }
  }

  public final Map<String, OnHost> hosts = new TreeMap<>();
  public final Set<String> off = new TreeSet<>();

  /// Control planes with etcd, then workers.
  public static Surveys of(List<String> controlPlanes, List<String> workers) {
    Surveys all = new Surveys();
    controlPlanes.forEach(name -> all.add(name, true, true, true));
    workers.forEach(name -> all.add(name, true, false, false));
    return all;
  }

  public void add(String name, boolean node, boolean controlPlane, boolean member) {
    OnHost host = new OnHost(name);
    host.of(CA).hasKey = controlPlane || member;
    Stream.of(
            node ? OF_WORKER : List.<CertificateUse>of(),
            controlPlane ? OF_CONTROL_PLANE : List.<CertificateUse>of(),
            member ? List.of(ETCD_SERVER) : List.<CertificateUse>of())
        .flatMap(List::stream)
        .forEach(host::of);
    hosts.put(name, host);
  }

  public OnHost on(String name) {
    return Objects.requireNonNull(hosts.get(name));
  }

  public CertificateSurvey survey() {
    SortedMap<String, HostCertificates> read = new TreeMap<>();
    SortedMap<String, Problem> unread = new TreeMap<>();
    hosts.forEach((name, host) -> {
      if (off.contains(name)) {
        unread.put(
            name, new Problem(Code.SSH_UNREACHABLE, "no route to host", Next.on(name, "true")));
      } else {
        read.put(
            name,
            new HostCertificates(
                host.all.values().stream().map(One::value).toList(),
                host.damaged,
                host.started,
                Set.of(),
                host.mounts,
                host.skew,
                name,
                host.kubelet,
                host.openssl,
                host.freeKb,
                new HostTrust(
                    List.of(
                        new HostTrust.Place(
                            "/pki/ca", "", Map.of(host.of(CA).publicKey, host.of(CA).ends))),
                    List.of(),
                    host.marks,
                    "/pki/ca",
                    false,
                    Map.of(),
                    Map.of())));
      }
    });
    return new CertificateSurvey(NOW, read, unread);
  }
}
