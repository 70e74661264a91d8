package io.kubegraft.cli;

import io.kubegraft.cluster.HostCertificate;
import io.kubegraft.cluster.Reported;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.operation.certificates.Renew;
import io.kubegraft.operation.certificates.Revive;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.CommandWords;
import io.kubegraft.session.InputException;
import io.kubegraft.session.OfflineRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    return new Request(sources.read(), ssh, new Renew(wanted));
  }

  private RenewalRequest wanted() {
    if (life.filter(seconds -> seconds < HostCertificate.DAY).isPresent()) {
      throw new InputException(
          "--valid-for must be at least one day", Next.kubegraft("certs renew --valid-for 90d"));
    }
    return new RenewalRequest(
        within,
        life.map(seconds -> seconds / HostCertificate.DAY),
        names.stream().map(CertsRenewCommand::name).distinct().toList());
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
    refuseOptionsOfCerts();
    RenewalRequest wanted = wanted();
    doing.check();
    Inventory inventory = sources.read();
    try (CertificateHosts hosts = CertificateHosts.of(inventory, ssh)) {
      if (hosts.needRevival()) {
        Revive revive =
            new Revive(
                hosts, wanted, new OfflineRun(inventory, ssh, output, operator(), operator()));
        return doing.withoutApi(revive::plan, () -> revive.carryOut(run.yes()));
      }
    }
    return doing.carryOut(output, run, this, spec);
  }

  /// `certs --expiring 30d renew` must not renew everything.
  private void refuseOptionsOfCerts() {
    var parent = spec.parent().commandLine().getParseResult();
    if (!parent.matchedOptions().isEmpty()) {
      List<String> words = CommandLineText.words(spec.commandLine().getParseResult(), _ -> true);
      words.addAll(CommandLineText.options(parent, _ -> true));
      throw new InputException(
          "options belong behind `renew`",
          Next.here(
              "kubegraft "
                  + words.stream().map(CommandWords::shown).collect(Collectors.joining(" "))));
    }
  }
}
