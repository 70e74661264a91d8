package io.kubegraft.observe;

import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.observe.etcd.EtcdGateways;
import io.kubegraft.remote.Host;
import io.kubegraft.time.TimeLimits;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/// Single API servers and etcd members, each by itself, over tunnels through the coordinator: no
/// host is opened for it that isn't open anyway. Raw requests on the JDK's client, for they are
/// many and must cost little.
public final class ServerProbes implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(5);

  private final Host via;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final HttpClient apiHttp;
  private final HttpClient etcdHttp;
  private final EtcdGateways gateways;
  private final Map<String, SingleServer> servers = new HashMap<>();

  /// @param via the host through which they are reached
  /// @param apiTls as an administrator of the cluster
  /// @param etcdTls as the API server on the coordinator
  /// @param gateways where members answer HTTP
  public ServerProbes(Host via, SSLContext apiTls, SSLContext etcdTls, EtcdGateways gateways) {
    this.via = via;
    this.gateways = gateways;
    this.apiHttp = http(apiTls);
    this.etcdHttp = http(etcdTls);
  }

  private HttpClient http(SSLContext tls) {
    return HttpClient.newBuilder()
        .sslContext(tls)
        .version(HttpClient.Version.HTTP_1_1)
        .connectTimeout(TimeLimits.stretched(CONNECT))
        .executor(threads)
        .build();
  }

  /// Opens nothing yet.
  public ProbedApi api(String address, int port) {
    return new ProbedApi(server("https", address, port, apiHttp));
  }

  /// Opens nothing yet.
  public EndpointFeed endpoints(String address, int port) {
    return new EndpointFeed(server("https", address, port, apiHttp));
  }

  public ApiServerChecks checks(String address, int port) {
    return new ApiServerChecks(server("https", address, port, apiHttp));
  }

  /// Each request has a new connection, as each kubectl command has. An old one could still lead to
  /// the host that a virtual IP has left.
  public Probed controlPlaneEndpoint(String endpoint) {
    URI url = UrlHost.ofEndpoint(endpoint);
    return new Probed() {
      @Override
      public Reply read(Duration limit) {
        return once(api -> api.read(limit));
      }

      @Override
      public Reply write(Duration limit) {
        return once(api -> api.write(limit));
      }

      @Override
      public Reply clean(Duration limit) {
        return once(api -> api.clean(limit));
      }

      private Reply once(Function<ProbedApi, Reply> request) {
        try (SingleServer server =
            new SingleServer(via, "https", UrlHost.of(url), url.getPort(), apiHttp)) {
          return request.apply(new ProbedApi(server));
        }
      }
    };
  }

  /// @param clientUrl `https://host:port`
  public ProbedEtcd etcd(String clientUrl) {
    URI url = gateways.of(clientUrl);
    return new ProbedEtcd(server(url.getScheme(), UrlHost.of(url), url.getPort(), etcdHttp));
  }

  private synchronized SingleServer server(
      String scheme, String address, int port, HttpClient http) {
    return servers.computeIfAbsent(
        address + " " + port, _ -> new SingleServer(via, scheme, address, port, http));
  }

  @Override
  public void close() {
    apiHttp.shutdownNow();
    etcdHttp.shutdownNow();
    threads.shutdownNow();
    synchronized (this) {
      servers.values().forEach(SingleServer::close);
      servers.clear();
    }
  }
}
