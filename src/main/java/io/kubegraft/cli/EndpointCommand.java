package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DowntimeOption;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.operation.endpoint.SetEndpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft endpoint HOST:PORT`: an address of the API that outlives every host.
@Command(
    name = "endpoint",
    description = {
      "Set or change the control plane endpoint.",
      "Updates certificates, kubeadm's configuration, kubelets and kube-proxy without"
          + " restarting an API server. Adding control planes requires an endpoint, and a plain"
          + " kubeadm init sets none."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts succeeded, others failed or were skipped",
      "6:no host succeeded",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be done",
      "  kubegraft endpoint api.example.org:6443 -i inventory.ini --plan",
      "  # Apply it, or resume an interrupted run",
      "  kubegraft endpoint api.example.org:6443 -i inventory.ini",
      "  # Without a load balancer, a virtual address or DNS",
      "  kubegraft endpoint k8s-api.local:6443 --local-proxy -i inventory.ini"
    })
final class EndpointCommand implements Callable<Integer>, PlanningCommand {
  private static final Pattern NAME =
      Pattern.compile(
          "[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
  private static final int LAST_PORT = 65_535;

  @Parameters(
      paramLabel = "HOST:PORT",
      description =
          "DNS name or virtual IP at which every host reaches the API servers (default port: 6443).")
  private String address = "";

  @Option(
      names = "--local-proxy",
      description =
          "Use no load balancer: every worker gets a local nginx that proxies to all API"
              + " servers, and HOST resolves to each host itself through /etc/hosts.")
  private boolean local;

  @Mixin private DowntimeOption downtime = new DowntimeOption();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    SetEndpoint operation = new SetEndpoint(endpoint(), local);
    return new Request(sources.read(), ssh, downtime.policy(), operation);
  }

  private String options() {
    return local ? " --local-proxy" : "";
  }

  /// As kubeadm's configuration has it.
  private String endpoint() {
    String host = HostPort.host(address);
    String port = HostPort.port(address);
    if (!NAME.matcher(host).matches()) {
      throw new InputException(
          "`"
              + address
              + "` is not an address of the form HOST:PORT"
              + (address.contains("://") ? ": omit the part before the host" : ""),
          Next.kubegraft("endpoint api.example.org:6443" + options()));
    }
    if (!PORT.matcher(port).matches() || Integer.parseInt(port) > LAST_PORT) {
      throw new InputException(
          "port " + port + " is not a number from 1 to " + LAST_PORT,
          Next.kubegraft("endpoint " + HostPort.of(host, "6443") + options()));
    }
    return HostPort.of(host, port);
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
