package io.kubegraft.cli.option;

import io.kubegraft.plan.step.WorkloadPolicy;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// For every command that may drain a node or restart a kubelet.
public final class DowntimeOption {
  @Option(
      names = "--accept-downtime",
      paramLabel = "NAMESPACE/NAME",
      converter = Name.class,
      description = "Allow this workload or Service to go down, and don't wait for it. Repeatable.")
  private List<String> accepted = List.of();

  static final class Name implements ITypeConverter<String> {
    @Override
    public String convert(String value) {
      if (!value.matches("[a-z0-9-]+/[a-z0-9.-]+")) {
        throw new TypeConversionException(
            "found " + value + ", expected a namespace and a name, such as shop/web");
      }
      return value;
    }
  }

  public WorkloadPolicy policy() {
    return policy(false, WorkloadPolicy.DEFAULT.seconds());
  }

  public WorkloadPolicy policy(boolean surge, int seconds) {
    return new WorkloadPolicy(surge, Set.copyOf(accepted), seconds);
  }
}
