package io.kubegraft.graft.step;

import io.kubegraft.graft.step.RootCause.Cause;
import io.kubegraft.graft.step.RootCause.Outlook;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Clock;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Finds out why one wait for a host takes long. Create it when the wait begins, and pass it to
/// {@link Waiting#diagnosing}, or call {@link #runKubeadm}. It does nothing for the first ten
/// seconds, and then probes the host every five.
public final class Diagnosis {
  /// For {@link #require}: what every pod needs.
  public static final Set<String> KUBELET = Set.of("containerd", Components.KUBELET);

  /// For {@link #require}: what a control plane needs.
  public static final Set<String> CONTROL_PLANE =
      Set.of(
          "containerd",
          Components.KUBELET,
          "etcd",
          StaticPod.API_SERVER,
          StaticPod.CONTROLLER_MANAGER,
          "kube-scheduler");

  private static final Duration FIRST_PROBE = Duration.ofSeconds(10);
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /// The host is down or has no free SSH session, and fail2ban may count each attempt.
  private static final Duration AFTER_A_FAILED_PROBE = Duration.ofSeconds(30);

  /// A kubelet may take 20 s to notice a changed manifest.
  private static final Duration SETTLING = Duration.ofSeconds(25);

  /// For this many probes, a failure that is normal during a start would only alarm the operator.
  private static final int STARTING_PROBES = 3;

  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
  private static final System.Logger LOG = System.getLogger(Diagnosis.class.getName());

  private final Host host;
  private final Scope scope;
  private final Clock clock;
  private final long began;
  private Set<String> required = Set.of();
  private BooleanSupplier enabled = () -> true;
  private Supplier<Optional<String>> fallback = Optional::empty;
  private boolean awaitsKubeadm;
  private int startingProbes;
  private Duration nextProbe = FIRST_PROBE;
  private volatile Optional<Cause> cause = Optional.empty();

  /// What a wait depends on. Each scope includes those before it.
  public enum Scope {
    /// The container runtime and the kubelet.
    SERVICES,
    /// etcd, the control plane, the node's proxy for the API, and the Node's registration.
    STATIC_PODS,
    /// kube-proxy, the `kubernetes` Service, the pod network, DNS, and required DaemonSets.
    NODE
  }

  Diagnosis(Host host, Scope scope, Clock clock) {
    this.host = host;
    this.scope = scope;
    this.clock = clock;
    this.began = clock.nanos();
  }

  public static Diagnosis of(Host host, Scope scope) {
    return new Diagnosis(host, scope, Clock.SYSTEM);
  }

  /// Sets the components without which the wait can't succeed. Only their failures end it early.
  ///
  /// @param components names of units and static pods, and `namespace/name` of DaemonSets
  public Diagnosis require(Collection<String> components) {
    required = Set.copyOf(components);
    return this;
  }

  /// For a host that is expected to be down for a part of the wait.
  public Diagnosis onlyWhile(BooleanSupplier condition) {
    enabled = condition;
    return this;
  }

  /// Adds another source, which is asked when the host shows no failure.
  public Diagnosis orElse(Supplier<Optional<String>> source) {
    fallback = source;
    return this;
  }

  /// Probes the host, if that is due.
  void update() {
    Duration waited = clock.since(began);
    if (waited.compareTo(nextProbe) < 0) {
      return;
    }
    if (!enabled.getAsBoolean()) {
      cause = Optional.empty();
      return;
    }
    var wait =
        new RootCause.Wait(scope, required, awaitsKubeadm, waited, TimeLimits.stretched(SETTLING));
    try {
      Symptoms symptoms =
          SymptomProbe.read(host, RootCause.pods(wait), waited.plus(RootCause.RECENT));
      cause =
          RootCause.find(symptoms, wait)
              .or(() -> fallback.get().map(text -> new Cause(text, "", Outlook.FAILING)));
      startingProbes =
          cause.filter(it -> it.outlook() == Outlook.STARTING).isPresent() ? startingProbes + 1 : 0;
      nextProbe = clock.since(began).plus(INTERVAL);
    } catch (RemoteException e) {
      LOG.log(System.Logger.Level.DEBUG, "{0}", e.getMessage());
      cause = Optional.empty();
      nextProbe = clock.since(began).plus(AFTER_A_FAILED_PROBE);
    }
  }

  boolean isPermanent() {
    return cause.filter(it -> it.outlook() == Outlook.PERMANENT).isPresent();
  }

  /// A progress line. The cause comes first, because a terminal cuts long lines.
  String describe(String activity) {
    return cause
        .filter(it -> it.outlook() != Outlook.STARTING || startingProbes > STARTING_PROBES)
        .map(it -> it.text() + " (" + activity + ")")
        .orElse(activity);
  }

  /// Lines to append to an error message; empty if no cause is known.
  public String explanation() {
    Cause found = cause.orElse(null);
    if (found == null) {
      return "";
    }
    if (found.log().isEmpty()) {
      return "\nCause: " + found.text();
    }
    return "\nCause on %s: %s%s\nFull log: %s"
        .formatted(
            host.name(),
            found.text(),
            found.outlook() == Outlook.PERMANENT
                ? "\nThis does not heal by itself, so kubegraft stopped waiting."
                : "",
            found.log());
  }

  /// Runs a script that calls kubeadm, which is silent while it waits. When a required component
  /// fails permanently after kubeadm has configured the kubelet, the script's current command is
  /// terminated. The script itself continues as after any other failure of that command.
  ///
  /// @param activity the progress line; called every few seconds, from another thread
  public Output runKubeadm(
      Script script, Duration limit, Supplier<String> activity, Progress progress) {
    awaitsKubeadm = !required.isEmpty();
    String call = UUID.randomUUID().toString();
    CountDownLatch finished = new CountDownLatch(1);
    Thread.startVirtualThread(() -> follow(call, finished, activity, progress));
    try {
      return host.run(script.export("KUBEGRAFT_CALL", call), limit);
    } finally {
      // An interrupt could close the journal while that thread reports progress.
      finished.countDown();
    }
  }

  private void follow(
      String call, CountDownLatch finished, Supplier<String> activity, Progress progress) {
    try {
      while (!finished.await(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
        update();
        String line = describe(activity.get());
        if (finished.getCount() == 0) {
          return;
        }
        progress.at(line);
        if (isPermanent()) {
          terminate(call);
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RemoteException e) {
      // The script reports a lost connection itself.
      LOG.log(System.Logger.Level.DEBUG, "{0}", e.getMessage());
    }
  }

  /// Closing the channel would not do: `timeout` starts kubeadm in a process group of its own.
  private void terminate(String call) {
    host.run(
        Script.of("stop kubeadm")
            .with("call", call)
            .then(
                """
                for file in $(grep -ls "KUBEGRAFT_CALL=$call" /proc/[0-9]*/environ); do
                  process=${file%/*}
                  kill -TERM "${process##*/}"
                done
                """),
        STOP_LIMIT);
  }
}
