package io.kubegraft.cli.certificates;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.operation.certificates.IssueKubeconfig;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `kubegraft kubeconfig`: the one command that prints a private key.
@Command(
    name = "kubeconfig",
    description = {
      "Print a new administrator's kubeconfig.",
      "Its key is new, and is stored nowhere else. The certificate can't be revoked, so keep it short-lived."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the kubeconfig was printed",
      "3:invalid inventory or command line; no host was contacted",
      "4:the cluster can't be read, or kubeadm can't sign the certificate"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Write it to a file that only you can read",
      "  (umask 077; kubegraft kubeconfig -i inventory.ini > admin.conf)",
      "  # For one day, through an SSH tunnel",
      "  kubegraft kubeconfig -i inventory.ini --valid-for 1d --server https://127.0.0.1:6443"
    })
public final class KubeconfigCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();

  @Option(
      names = "--valid-for",
      paramLabel = "TIME",
      defaultValue = "30d",
      converter = Lifetime.class,
      description = "How long the certificate is valid, such as 12h, 30d or 1y (default: 30d).")
  private long seconds;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "The API's URL in the kubeconfig (default: the cluster's endpoint).")
  private Optional<String> server = Optional.empty();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty());
  }

  @Override
  public Integer call() {
    if (seconds == 0) {
      throw new InputException(
          "--valid-for must be at least 1h", Next.kubegraft("kubeconfig --valid-for 1h"));
    }
    if (server.filter(url -> !url.startsWith("https://") || !Reported.isUrl(url)).isPresent()) {
      throw new InputException(
          "--server must be an https URL with a host and a port",
          Next.kubegraft("kubeconfig --server https://api.example.org:6443"));
    }
    try (Session session = Session.look(sources.read(), ssh)) {
      IssueKubeconfig issued =
          IssueKubeconfig.of(
              session,
              "kubegraft:" + System.getProperty("user.name"),
              Duration.ofSeconds(seconds),
              server);
      issued.notes().forEach(note -> System.err.println("Note: " + note));
      System.out.print(issued.text());
    }
    return ExitCode.OK;
  }
}
