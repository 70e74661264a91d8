package io.kubegraft.session;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.etcd.OutageAdvice;
import io.kubegraft.problem.Problem;
import java.util.Map;
import java.util.Optional;

/// No API server of the inventory can be read, so that there is nothing to plan from.
public final class DownException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient ClusterSpec spec;
  private final transient Outage outage;
  private final transient OutageAdvice advice;

  DownException(
      ClusterSpec spec,
      Outage outage,
      Map<String, Optional<String>> members,
      CertificateSurvey certificates,
      Optional<String> restoring) {
    this.spec = spec;
    this.outage = outage;
    this.advice =
        OutageAdvice.of(spec, outage).withCorruption(members).with(certificates).during(restoring);
  }

  public Problem problem() {
    return new Problem(advice.code(), String.join("\n", advice.all()), advice.next());
  }

  public ClusterSpec spec() {
    return spec;
  }

  public Outage outage() {
    return outage;
  }

  public OutageAdvice advice() {
    return advice;
  }
}
