package io.kubegraft.cli.certificates;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.operation.certificates.Renew;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft certs renew`: in time without an outage, and too late so that the cluster comes back.
@Command(
    name = "renew",
    description = {
      "Renew certificates, even if they have already expired.",
      "Works on one control plane at a time, after showing the plan and asking for"
          + " confirmation. Keys are generated on their host, and never leave it."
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
      "  # Show what would be renewed and restarted",
      "  kubegraft certs renew -i inventory.ini --plan",
      "  # Renew, resume an interrupted run, or recover from expired certificates",
      "  kubegraft certs renew -i inventory.ini",
      "  # From a timer",
      "  kubegraft certs renew -i inventory.ini --expiring 60d --yes",
      "  # Extend the CAs by ten years, keeping their keys",
      "  kubegraft certs renew -i inventory.ini --extend-ca 10y",
      "  # With an external CA: once to write the CSRs, and again to install the certificates",
      "  kubegraft certs renew -i inventory.ini --csr-dir csrs",
      "  # Add a SAN to the API servers' certificates",
      "  kubegraft certs renew -i inventory.ini --add-san api.example.org"
    })
final class CertsRenewCommand implements Callable<Integer>, PlanningCommand {
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,253}$)(?![0-9.]+$)(\\*\\.)?" + LABEL + "(\\." + LABEL + ")*");

  @Option(
      names = "--expiring",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description = "Renew only certificates that expire within this time, such as 60d.")
  private Optional<Long> within = Optional.empty();

  @Option(
      names = "--valid-for",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description = "How long new certificates are valid (default: 1y).")
  private Optional<Long> life = Optional.empty();

  @Option(
      names = "--add-san",
      paramLabel = "NAME",
      description =
          "Add a DNS name or IP address to the API servers' certificates. Repeatable. Renews no"
              + " other valid certificate unless --expiring is also given.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--extend-ca",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description =
          "Reissue the CA certificates with their existing keys, valid for this long from now."
              + " Restarts the pods that use the API. Renews no other valid certificate unless"
              + " --expiring is also given.")
  private Optional<Long> caLife = Optional.empty();

  @Option(
      names = "--csr-dir",
      paramLabel = "DIR",
      description =
          "For an external CA: write signing requests (NAME.csr) to this directory, and install"
              + " the signed certificates (NAME.crt) found there.")
  private Optional<Path> requests = Optional.empty();

  @Mixin private DrainOptions pods = new DrainOptions();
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
    RenewalRequest wanted = wanted();
    return new Request(sources.read(), ssh, pods.policy(), new Renew(wanted));
  }

  private RenewalRequest wanted() {
    if (life.filter(seconds -> seconds < HostCertificate.DAY).isPresent()) {
      throw new InputException(
          "--valid-for must be at least one day", Next.kubegraft("certs renew --valid-for 90d"));
    }
    if (caLife.filter(seconds -> seconds < 30 * HostCertificate.DAY).isPresent()) {
      throw new InputException(
          "--extend-ca must be at least 30 days", Next.kubegraft("certs renew --extend-ca 10y"));
    }
    if (requests.filter(folder -> Files.exists(folder) && !Files.isDirectory(folder)).isPresent()) {
      throw new InputException(
          "--csr-dir takes a directory, and " + requests.get() + " is a file",
          Next.kubegraft("certs renew --csr-dir csrs"));
    }
    return new RenewalRequest(
        within,
        life.map(seconds -> seconds / HostCertificate.DAY),
        names.stream().map(CertsRenewCommand::name).distinct().toList(),
        caLife.map(seconds ->
            new RenewalRequest.LongerCas(seconds / HostCertificate.DAY, pods.eviction())),
        requests.map(folder -> new RenewalRequest.Requests(folder.toString(), Map.of())));
  }

  private static String name(String typed) {
    String name = typed.toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches() && !Reported.isAddress(name)) {
      throw new InputException(
          "`" + typed + "` is not a DNS name or an IP address. A SAN has no scheme, port or path",
          Next.kubegraft("certs renew --add-san api.example.org"));
    }
    return name;
  }

  @Override
  public Integer call() {
    CertsCommand.refuseOptionsBefore(spec);
    return doing.carryOut(output, run, this, spec);
  }
}
