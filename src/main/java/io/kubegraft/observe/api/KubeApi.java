package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.apps.DaemonSetList;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.kubegraft.cluster.RunAtWork;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.SigningRequest;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.observe.call.ApiServerTrust;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ClientTls;
import io.kubegraft.observe.call.Digests;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.TimeLimits;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// One API server, reached through a tunnel, with the credentials of the kubeconfig that lies on
/// its host. Its certificate is checked against that kubeconfig's CA.
public final class KubeApi implements AutoCloseable {
  private static final int REQUEST_MILLIS = 15_000;
  private static final int AT_ONCE_MILLIS = 3_000;

  /// Tries after the first, each twice as long after the one before, but no more than 3.2 s: 12.7 s
  /// together, which is what an API server takes to restart. It may be our doing.
  private static final int PATIENT = 8;

  private static final int QUICK = 2;
  static final String LOCK = "kubegraft";

  private final KubernetesClient client;

  /// The same for whoever wants to know how the API is right now.
  private final KubernetesClient quick;

  /// The same for what can be done without.
  private final KubernetesClient atOnce;

  /// The same for one try of a write; {@link Writes} makes the others.
  private final KubernetesClient once;

  private final X509Certificate ca;
  private final String trusted;
  private final Writes writes;
  private final Patches patches;
  private final InstantSource time;

  private KubeApi(
      KubernetesClient client,
      X509Certificate ca,
      String trusted,
      Writes writes,
      InstantSource time) {
    this.client = client;
    this.trusted = trusted;
    this.writes = writes;
    this.time = time;
    this.patches = new Patches(client.getKubernetesSerialization());
    this.quick = trying(QUICK, REQUEST_MILLIS);
    this.once = trying(0, REQUEST_MILLIS);
    this.atOnce = trying(0, AT_ONCE_MILLIS);
    this.ca = ca;
  }

  KubernetesClient trying(int again, int millis) {
    return client
        .newClient(
            new RequestConfigBuilder(client.getConfiguration().getRequestConfig())
                .withRequestRetryBackoffLimit(again)
                .withRequestTimeout(millis * TimeLimits.factor())
                .build())
        .adapt(KubernetesClient.class);
  }

  /// @param kubeconfig text of an admin.conf
  /// @param localPort where 127.0.0.1 leads to the API server
  public static KubeApi through(String kubeconfig, int localPort) {
    return through(kubeconfig, localPort, Writes.LIMIT);
  }

  /// @param writing how long a write is tried
  static KubeApi through(String kubeconfig, int localPort, Duration writing) {
    return through(kubeconfig, localPort, writing, new ServerTime());
  }

  static KubeApi through(String kubeconfig, int localPort, Duration writing, ServerTime time) {
    Config config = Config.fromKubeconfig(kubeconfig);
    config.setMasterUrl("https://127.0.0.1:" + localPort + "/");
    config.setConnectionTimeout(REQUEST_MILLIS * TimeLimits.factor());
    config.setRequestTimeout(REQUEST_MILLIS * TimeLimits.factor());
    config.setRequestRetryBackoffLimit(PATIENT);
    X509Certificate ca = certificate(Base64.getDecoder().decode(config.getCaCertData()));
    String trusted = config.getCaCertData();
    ClientTls tls = tls(config);
    // The client would read them once more, which costs it 100 ms.
    config.setCaCertData(null);
    config.setClientCertData(null);
    config.setClientKeyData(null);
    AskedToWait asked = new AskedToWait();
    return new KubeApi(
        new KubernetesClientBuilder()
            .withConfig(config)
            .withHttpClientFactory(new JdkHttpClientFactory())
            .withKubernetesSerialization(LeanJson.SHARED)
            .withHttpClientBuilderConsumer(builder ->
                builder
                    .sslContext(tls.keys().getKeyManagers(), ApiServerTrust.of(tls.trusts()))
                    .addOrReplaceInterceptor("asked-to-wait", asked)
                    .addOrReplaceInterceptor("compressed-lists", LeanJson.compressedLists())
                    .addOrReplaceInterceptor("server-time", time))
            .build(),
        ca,
        trusted,
        new Writes(writing, asked),
        time);
  }

  /// For raw requests with the same credentials.
  public static SSLContext tls(String kubeconfig) {
    ClientTls tls = tls(Config.fromKubeconfig(kubeconfig));
    return tls.context(ApiServerTrust.of(tls.trusts()));
  }

  private static ClientTls tls(Config config) {
    return ClientTls.read(
        decoded(config.getCaCertData()),
        decoded(config.getClientCertData()),
        decoded(config.getClientKeyData()),
        "the client certificate in admin.conf");
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
  }

  /// Loads in the background what the first call to an API needs (the client, its model, JSON and
  /// YAML), while the connection to the cluster is being made. Does no I/O.
  public static void warmUp() {
    Thread.ofPlatform()
        .daemon()
        .name("kubegraft-api-warm-up")
        .start(() -> {
          Config config = Config.empty();
          config.setMasterUrl("https://127.0.0.1:1/");
          try (KubernetesClient client =
              new KubernetesClientBuilder()
                  .withConfig(config)
                  .withHttpClientFactory(new JdkHttpClientFactory())
                  .withKubernetesSerialization(LeanJson.SHARED)
                  .build()) {
            Stream.of(
                    Lease.class,
                    ConfigMap.class,
                    NodeList.class,
                    PodList.class,
                    DaemonSetList.class)
                .forEach(type -> client.getKubernetesSerialization().unmarshal("{}", type));
          }
        });
  }

  /// The typed client, for what this class has no word for.
  public KubernetesClient client() {
    return client;
  }

  /// What time it is for the API server: for all that is compared with clocks of the cluster.
  public InstantSource time() {
    return time;
  }

  public String version() {
    return quick.getKubernetesVersion().getGitVersion();
  }

  /// `/readyz`: healthy if it says ok.
  public Health ready() {
    try {
      String answer = quick.raw("/readyz");
      return "ok".equals(answer)
          ? Health.healthy()
          : new Health.Unhealthy("/readyz reports " + ApiWords.firstLine(String.valueOf(answer)));
    } catch (KubernetesClientException e) {
      return new Health.Unhealthy("/readyz: " + ApiWords.of(e));
    }
  }

  /// Whether it reads from etcd, tried once: the cluster's lock, which may or may not be there.
  public Health readable(Duration limit) {
    try {
      trying(0, Math.toIntExact(limit.toMillis()))
          .leases()
          .inNamespace("kube-system")
          .withName(LOCK)
          .get();
      return Health.healthy();
    } catch (KubernetesClientException e) {
      return new Health.Unhealthy(ApiWords.of(e));
    }
  }

  /// The run that has the cluster's lock.
  public Optional<RunAtWork> runAtWork() {
    return Optional.ofNullable(quick.leases().inNamespace("kube-system").withName(LOCK).get())
        .map(KubeApi::runAtWork);
  }

  private static RunAtWork runAtWork(Lease lease) {
    return new RunAtWork(
        FromApi.text(lease.getSpec().getHolderIdentity()),
        Optional.ofNullable(lease.getSpec().getRenewTime()).map(ZonedDateTime::toInstant));
  }

  public CheckReads checkReads() {
    return new CheckReads(client, quick, time);
  }

  public Leases leases() {
    return new Leases(atOnce);
  }

  /// Its nodes, to be read and changed.
  public Nodes nodes() {
    return new Nodes(client, once, writes, patches);
  }

  /// What kubeadm and kube-proxy keep in ConfigMaps.
  public ConfigMaps configMaps() {
    return new ConfigMaps(client, once, atOnce, writes, patches);
  }

  /// The UID of the namespace kube-system, which a cluster keeps for life.
  public String clusterId() {
    return client.namespaces().withName("kube-system").require().getMetadata().getUid();
  }

  public SettingsApi settingsApi() {
    return new SettingsApi(
        client,
        once,
        trying(0, Math.toIntExact(TimeLimits.stretched(Duration.ofSeconds(5)).toMillis())),
        writes,
        patches);
  }

  public Reboots reboots() {
    return new Reboots(client, once, writes);
  }

  public Rotations rotations() {
    return new Rotations(client, once, writes);
  }

  public AccountTokens accountTokens() {
    return new AccountTokens(client, writes, patches);
  }

  public TlsSecrets tlsSecrets() {
    return new TlsSecrets(client);
  }

  public StoredObjects storedObjects() {
    return new StoredObjects(client, writes, patches);
  }

  /// Which releases of Kubernetes it runs.
  public Releases releases() {
    return new Releases(client, kubeProxy(), configMaps());
  }

  public KubeProxy kubeProxy() {
    return new KubeProxy(client, once, writes, patches);
  }

  public CoreDns coreDns() {
    return new CoreDns(client, once, writes, patches);
  }

  public KubeadmPermissions kubeadmPermissions() {
    return new KubeadmPermissions(client, once, writes);
  }

  /// What else an upgrade concerns.
  public Surroundings surroundings() {
    return new SurroundingsReader(client, coreDns(), staticPods())
        .read(ca.getNotAfter().toInstant(), time.instant());
  }

  /// What kubelets run of files on their own hosts.
  public StaticPods staticPods() {
    return new StaticPods(client, once, writes, patches);
  }

  public List<DaemonSet> daemonSets() {
    return client.apps().daemonSets().inAnyNamespace().list().getItems().stream()
        .map(FromApi::daemonSet)
        .toList();
  }

  /// The pods of a DaemonSet, to be started anew.
  public Rollout rolloutOf(String namespace, String daemonSet) {
    return new Rollout(client, once, writes, patches, namespace, daemonSet);
  }

  /// The DaemonSets' pods on a node that run and are ready, as `namespace/daemonset`, and what is
  /// in the way of the others.
  public NodePods daemonPodsOn(String node) {
    return NodePods.of(
        client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems());
  }

  /// All pods, for whoever empties a node.
  public Pods pods() {
    return new Pods(client, once, writes, patches, time);
  }

  /// What else may depend on a node that leaves.
  public DependentsReader dependents() {
    return new DependentsReader(client);
  }

  public TrialPods trialPods() {
    return new TrialPods(client, once, writes);
  }

  public Webhooks webhooks() {
    return new Webhooks(client);
  }

  public Surges surges() {
    return new Surges(client, once, writes, patches);
  }

  public Workloads workloads() {
    return new Workloads(client);
  }

  /// What the cluster itself says of why something isn't as it should be.
  public Warnings warnings() {
    return new Warnings(quick);
  }

  /// Every API server that runs as a static pod, as kubeadm makes them.
  public List<ApiServer> apiServers() {
    return StaticPods.with(client, "component", "kube-apiserver").stream()
        .map(FromApi::apiServer)
        .toList();
  }

  /// kubeadm's ClusterConfiguration, as the cluster keeps it.
  ///
  /// @throws ObserveException if there is none or it can't be read
  public ClusterSettings settings() {
    return KubeadmConfig.parse(configMaps().clusterConfiguration(), pin(), fingerprint());
  }

  /// Its bootstrap tokens.
  public BootstrapTokens tokens() {
    return new BootstrapTokens(client, once, writes, time);
  }

  /// Every CertificateSigningRequest that the cluster still keeps.
  public List<SigningRequest> signingRequests() {
    return Pages.of(client.certificates().v1().certificateSigningRequests(), SigningRequests::of);
  }

  /// Approves a CertificateSigningRequest, once.
  public void approve(String request) {
    writes.to(
        "CertificateSigningRequest " + request,
        Next.kubectl("get csr " + request + " -o yaml"),
        () -> {
          var found = once.certificates().v1().certificateSigningRequests().withName(request);
          // A server that stored it and could not say so is not asked again: an approval is final.
          if (!isApproved(found.get())) {
            found.approve(
                new CertificateSigningRequestConditionBuilder()
                    .withType("Approved")
                    .withStatus("True")
                    .withReason("KubegraftApproved")
                    .withMessage(
                        "The request names only the host that kubegraft has joined as this node.")
                    .build());
          }
        });
  }

  private static boolean isApproved(@Nullable CertificateSigningRequest request) {
    return request != null
        && switch (SigningRequests.of(request).state()) {
          case APPROVED, ISSUED -> true;
          case PENDING, REFUSED -> false;
        };
  }

  /// Every CA by which API servers are known, as a kubeconfig has it in
  /// `certificate-authority-data`.
  public String trusted() {
    return trusted;
  }

  /// `sha256:…` of the CA's public key.
  String pin() {
    return "sha256:" + Digests.sha256(ca.getPublicKey().getEncoded());
  }

  String fingerprint() {
    try {
      return Digests.sha256(ca.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    client.close();
  }

  private static X509Certificate certificate(byte[] pem) {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(pem));
    } catch (GeneralSecurityException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          "the CA in admin.conf is not a valid certificate",
          Next.words("generate a new admin.conf: kubeadm kubeconfig user --help"),
          e);
    }
  }
}
