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
      "Renew certificates, one control plane after the other. If they have expired, bring the cluster back.",
      "Shows the plan and asks for confirmation first. Keys are made on their host, and stay there."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:everything is done, or there was nothing to do",
      "2:--plan --detailed-exitcode: there is something to do",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts are done, others failed or were left out",
      "6:no host is done",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be renewed and restarted",
      "  kubegraft certs renew -i inventory.ini --plan",
      "  # Do it, also after an interrupted run, or if the cluster is down",
      "  kubegraft certs renew -i inventory.ini",
      "  # From a timer",
      "  kubegraft certs renew -i inventory.ini --expiring 60d --yes",
      "  # CAs that last ten more years, with the keys that they have",
      "  kubegraft certs renew -i inventory.ini --extend-ca 10y",
      "  # If the CA's key is elsewhere: once for the requests, and again for the answers",
      "  kubegraft certs renew -i inventory.ini --requests requests",
      "  # One more name for the API",
      "  kubegraft certs renew -i inventory.ini --add-name api.example.org"
    })
final class CertsRenewCommand implements Callable<Integer>, PlanningCommand {
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final Pattern NAME =
      Pattern.compile("(?=.{1,253}$)(?![0-9.]+$)(\\*\\.)?" + LABEL + "(\\." + LABEL + ")*");

  @Option(
      names = "--expiring",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description = "Renew only what ends within this time, such as 60d.")
  private Optional<Long> within = Optional.empty();

  @Option(
      names = "--valid-for",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description = "How long new certificates are valid (default: 1y).")
  private Optional<Long> life = Optional.empty();

  @Option(
      names = "--add-name",
      paramLabel = "NAME",
      description =
          "Add a DNS name or an address to the API servers' certificates. May be given several times. Renews nothing else that is still valid, unless --expiring is given, too.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--extend-ca",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description =
          "Make the CAs valid for this long from now, with the keys that they have. Restarts the pods that ask the API. Renews nothing else that is still valid, unless --expiring is given, too.")
  private Optional<Long> caLife = Optional.empty();

  @Option(
      names = "--requests",
      paramLabel = "FOLDER",
      description =
          "For a CA whose key is on no host: write requests (NAME.csr) there, and install the answers (NAME.crt) that lie there.")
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
          "--requests takes a folder, and " + requests.get() + " is a file",
          Next.kubegraft("certs renew --requests requests"));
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
          "`"
              + typed
              + "` is no DNS name and no address. A certificate has no scheme, port or path",
          Next.kubegraft("certs renew --add-name api.example.org"));
    }
    return name;
  }

  @Override
  public Integer call() {
    CertsCommand.refuseOptionsBefore(spec);
    return doing.carryOut(output, run, this, spec);
  }
}
