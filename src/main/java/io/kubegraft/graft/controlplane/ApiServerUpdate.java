package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.ControlPlaneAction.UpdateApiServer;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.Script;
import io.kubegraft.view.run.Progress;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Brings a running API server up to date: the names in its certificate, and `--etcd-servers`.
///
/// 1. Nothing begins before every other API server is ready and all of etcd is healthy.
/// 2. Lacks the certificate a name, `kubeadm init phase certs apiserver` (that phase alone) makes a
///    new pair in a folder in /run, with every name that the old one had and those that it lacked;
///    there is no moment at which the running server has no pair. The old one is kept.
/// 3. In the manifest one line changes, and {@link StaticPod} sees to the restart.
/// 4. The kubelet is made to show it in the API as it is, or the next plan would find it outdated.
/// 5. Done is: the API server process that listens on this host has the new flag, it serves the
///    certificate that lies on disk, it is ready on its own 127.0.0.1, and so are all the others.
///
/// The server may be the very one through which the cluster is asked: whatever has to be asked of
/// it is asked before the restart, and while it is away only hosts and the other servers are.
public final class ApiServerUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  /// A kubelet that has no inotify looks every 20 s; a server comes up in seconds, or, on a slow
  /// host, in a minute or two.
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(3);

  /// A server looks at its certificate file at least once a minute.
  private static final Duration SERVED_LIMIT = Duration.ofMinutes(3);

  private static final Duration HANDSHAKE = Duration.ofSeconds(5);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final String FOLDER = "/run/kubegraft-FOLDER";
  private static final System.Logger LOG = System.getLogger(ApiServerUpdate.class.getName());

  private final KubeApi api;
  private final ControlPlanes planes;
  private final Host host;
  private final UpdateApiServer action;
  private final Duration patience;
  private final ApiServerPod pod;

  public ApiServerUpdate(KubeApi api, ControlPlanes planes, Host host, UpdateApiServer action) {
    this(api, planes, host, action, PATIENCE, RESTART_LIMIT);
  }

  /// @param patience how long the others are waited for
  /// @param limit how long a restart may take
  ApiServerUpdate(
      KubeApi api,
      ControlPlanes planes,
      Host host,
      UpdateApiServer action,
      Duration patience,
      Duration limit) {
    this.patience = patience;
    this.pod = new ApiServerPod(planes, host, limit);
    this.api = api;
    this.planes = planes;
    this.host = host;
    this.action = action;
  }

  /// It goes on asking the members that its manifest names, whatever the API shows of its pod.
  public static Work naming(
      KubeApi api, ControlPlanes planes, Host host, ControlPlaneAction.NameApiServer action) {
    String asks = new ApiServerPod(planes, host, RESTART_LIMIT).manifest().required("etcd-servers");
    return new ApiServerUpdate(
        api,
        planes,
        host,
        new UpdateApiServer(action.nodeName(), List.of(asks.split(",")), List.of(action.name())));
  }

  @Override
  public boolean check() {
    ApiServerManifest manifest = pod.manifest();
    return manifest.asks(action.etcdServers())
        && missingSans(manifest).isEmpty()
        && pod.serves()
        && notServedYet(manifest).isEmpty()
        && pod.isShown(planes.apiServers(), action.nodeName());
  }

  @Override
  public String act(Progress progress) {
    progress.at("waiting for all API servers and etcd");
    List<ApiServer> servers = planes.apiServers();
    List<ApiServer> others =
        servers.stream().filter(server -> !server.node().equals(action.nodeName())).toList();
    HealthGate gate = new HealthGate(planes, patience, progress);
    gate.pass(others, "before " + host.name() + "'s API server is changed");

    List<String> done = new ArrayList<>();
    ApiServerManifest manifest = pod.manifest();
    Set<String> missing = missingSans(manifest);
    if (!missing.isEmpty()) {
      progress.at("issuing a new certificate");
      reissue(manifest);
      done.add("certificate issued for " + String.join(", ", missing));
    }
    boolean asks = manifest.asks(action.etcdServers());
    progress.at(asks ? "waiting for the API server" : "changing --etcd-servers");
    pod.ask(action.etcdServers(), progress);
    if (!asks) {
      done.add("--etcd-servers=" + String.join(",", action.etcdServers()));
    }
    progress.at("waiting for its certificate");
    awaitServed(manifest, progress);
    pod.awaitShown(api, planes::apiServers, action.nodeName(), progress);
    progress.at("waiting for all API servers and etcd");
    gate.pass(others, "after " + host.name() + "'s API server was changed");
    return done.isEmpty() ? "it is ready" : String.join("; ", done);
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(patience, PAUSE, progress)
        .until(
            () ->
                check()
                    ? Optional.empty()
                    : Optional.of(host.name() + ": its API server does not have the new settings"),
            Code.API_SERVER_UPDATE,
            Next.kubegraft("status").thenApply());
  }

  private X509Certificate certificate(ApiServerManifest manifest) {
    String path = manifest.required("tls-cert-file");
    List<X509Certificate> chain =
        Certificates.in(
            new ManagedFile(host, path, Code.API_SERVER_UPDATE).text(), host.name() + ": " + path);
    if (chain.isEmpty()) {
      throw new StepException(
          Code.API_SERVER_UPDATE,
          host.name() + ": there is no certificate in " + path,
          Next.on(host.name(), "openssl x509 -noout -text -in " + path));
    }
    return chain.getFirst();
  }

  private Set<String> missingSans(ApiServerManifest manifest) {
    Set<String> names = Certificates.names(certificate(manifest));
    return action.sans().stream()
        .filter(name -> !names.contains(Certificates.canonical(name)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void reissue(ApiServerManifest manifest) {
    String certificate = manifest.required("tls-cert-file");
    String key = manifest.required("tls-private-key-file");
    String ca = manifest.required("client-ca-file");
    String said =
        host.must(
            Script.of(
                    "issue a new certificate for the API server",
                    "graft/controlplane/apiserver-certificate.sh")
                .with("cert", certificate)
                .with("key", key)
                .with("ca", ca)
                .with("config", config(manifest).strip()),
            LIMIT);
    LOG.log(System.Logger.Level.INFO, "{0}: a new certificate\n{1}", host.name(), said);
    Set<String> missing = missingSans(manifest);
    if (!missing.isEmpty()) {
      throw new StepException(
          Code.API_SERVER_UPDATE,
          host.name()
              + ": kubeadm issued a certificate that still does not name "
              + String.join(", ", missing),
          Next.on(host.name(), "openssl x509 -noout -text -in " + certificate));
    }
  }

  /// The cluster's own configuration, plus who this server is; written to be read by one phase.
  private String config(ApiServerManifest manifest) {
    ClusterConfiguration cluster = ClusterConfiguration.of(api.configMaps().clusterConfiguration());
    Set<String> names = new TreeSet<>(Certificates.names(certificate(manifest)));
    names.addAll(action.sans());
    cluster.addSans(names);
    cluster.setCertificatesDir(FOLDER);

    return InitConfig.of(host, action.nodeName(), cluster, Optional.empty());
  }

  private void awaitServed(ApiServerManifest manifest, Progress progress) {
    new Waiting(SERVED_LIMIT, PAUSE, progress)
        .until(() -> notServedYet(manifest), Code.API_SERVER_UPDATE, next(manifest));
  }

  private Optional<String> notServedYet(ApiServerManifest manifest) {
    X509Certificate wanted = certificate(manifest);
    try (Host.Tunnel tunnel = host.tunnel("127.0.0.1", manifest.port());
        ServedCertificate served = ServedCertificate.at(tunnel.localPort(), HANDSHAKE)) {
      return served.certificate().equals(wanted)
          ? Optional.empty()
          : Optional.of(
              host.name()
                  + ": its API server does not use the new certificate yet: "
                  + manifest.required("tls-cert-file"));
    } catch (IOException e) {
      return Optional.of(
          host.name() + ": its API server serves no certificate: " + PlainWords.of(e));
    }
  }

  private Next next(ApiServerManifest manifest) {
    return Next.on(
            host.name(), "openssl s_client -connect 127.0.0.1:" + manifest.port() + " </dev/null")
        .thenApply();
  }
}
