package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.ShownInventory;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.Browser;
import io.kubegraft.session.ClusterWindow;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.web.Routes;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `kubegraft serve`: the cluster and all runs in a browser. Changes nothing.
@Command(
    name = "serve",
    description = {
      "Show the cluster and all runs live in a browser.",
      "Read-only, on 127.0.0.1 only, and only for the first browser that opens the printed"
          + " URL. Stop it with Ctrl-C."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "3:invalid inventory or command line, or the port is in use",
      "4:the state directory can't be read",
      "130:stopped with Ctrl-C"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # All runs from this machine, including active ones",
      "  kubegraft serve",
      "  # Also show the cluster, on a port that you have forwarded",
      "  kubegraft serve -i inventory.ini --port 8080"
    })
final class ServeCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private ShownInventory inventory = new ShownInventory();
  @Mixin private SshOptions ssh = new SshOptions();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "0",
      converter = SshOptions.WholeNumber.class,
      description = "Port on 127.0.0.1 (default: a free one).")
  private int port;

  @Override
  public Operator operator() {
    return inventory.operator(ssh);
  }

  @Override
  public Integer call() throws InterruptedException {
    Path root = RunFolder.root(System.getenv());
    if (!inventory.given()) {
      return serve(Browser.on(port, new Routes(root)));
    }
    try (ClusterWindow window = new ClusterWindow(inventory::read, ssh, this, Problems::of)) {
      Browser browser = Browser.on(port, new Routes(root, window::seen));
      // The first look now: what is wrong with the inventory is said here, and passwords are asked.
      window.look();
      return serve(browser);
    }
  }

  private static int serve(Browser browser) throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(browser::close, "kubegraft-serve-end"));
    browser.show("/", System.out);
    System.out.println("Press Ctrl-C to stop.");
    System.out.flush();
    new CountDownLatch(1).await();
    return ExitCode.OK;
  }
}
