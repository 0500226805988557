package io.upm.cli.hub;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.connect.LocalPort;
import io.upm.cli.hubclient.HubAddress;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm hub open}. Standard output has only the link, so that scripts can read it. */
@Command(
    name = "open",
    description = {
      "Prints a link that signs in to the web console as admin, and opens it in a browser. The"
          + " link works once within 15 minutes, and replaces any earlier link. If the hub has no"
          + " public URL, a local port is forwarded until the command is interrupted. Without"
          + " --namespace, the hub is searched in all namespaces."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the hub isn't ready, or the port is in use",
      ExitCodes.HELP_USAGE,
      "3:the hub isn't installed",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm hub open",
      "  upm hub open --port 8080",
      "  upm hub open --address https://upm.example.com --print"
    })
final class HubOpenCommand extends BaseCommand {
  private static final int MAX_PORT = 65_535;

  /** The port in a link for which the user has to forward a port. */
  private static final int SUGGESTED_PORT = 8080;

  @Mixin private final Connection connection = new Connection();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Forwards this local port, even if the hub has a public URL. Default: any free port.")
  private @Nullable Integer port;

  @Option(
      names = "--address",
      paramLabel = "URL",
      description = "Address at which your browser reaches the hub. No port is forwarded.")
  private @Nullable String address;

  @Option(
      names = "--print",
      description = "Only prints the link. No browser is opened, and no port is forwarded.")
  private boolean printOnly;

  @Override
  public Integer call() throws IOException {
    checkOptions();
    Optional<String> given =
        Optional.ofNullable(address).map(text -> HubAddress.parse("--address", text));
    try (KubernetesClient client = connection.open()) {
      InstalledHub hub = InstalledHub.find(client, connection.namedNamespace());
      Optional<String> direct = given.or(() -> port == null ? hub.publicUrl() : Optional.empty());
      if (direct.isPresent()) {
        signIn(hub, direct.get());
      } else if (printOnly) {
        printForManualForwarding(hub);
      } else {
        forward(hub);
      }
      return ExitCodes.OK;
    }
  }

  private void checkOptions() {
    if (port != null && (port < 0 || port > MAX_PORT)) {
      throw new CliException(
          ExitCodes.USAGE, "--port: must be from 0 to %d, but is %d".formatted(MAX_PORT, port));
    }
    if (port != null && address != null) {
      throw new CliException(ExitCodes.USAGE, "--port and --address can't be used together");
    }
  }

  private void printForManualForwarding(InstalledHub hub) {
    int localPort = port == null || port == 0 ? SUGGESTED_PORT : port;
    signIn(hub, "http://127.0.0.1:" + localPort);
    note(
        "The link needs a forwarded port: kubectl -n %s port-forward service/%s %d:http"
            .formatted(hub.namespace(), InstalledHub.NAME, localPort));
  }

  private void forward(InstalledHub hub) throws IOException {
    hub.requireReady();
    try (var local = new LocalPort(port == null ? 0 : port)) {
      signIn(hub, "http://" + local.address());
      note("Forwarding %s to the hub. Press Ctrl-C to stop.".formatted(local.address()));
      local.serve(hub::readyPod, InstalledHub.PORT, spec.commandLine().getErr());
    }
  }

  private void signIn(InstalledHub hub, String hubAddress) {
    var login = OneTimeLogin.create(Instant.now());
    hub.register(login);
    if (!printOnly) {
      note("The web console is at " + hubAddress);
      note(
          "Sign in with this link, which works once within %d minutes:"
              .formatted(OneTimeLogin.VALIDITY.toMinutes()));
    }
    String link = login.link(hubAddress);
    PrintWriter out = spec.commandLine().getOut();
    out.println(link);
    out.flush();
    if (!printOnly) {
      DesktopBrowser.find().ifPresent(browser -> openIn(browser, link));
    }
  }

  private void openIn(DesktopBrowser browser, String link) {
    try {
      browser.open(link);
    } catch (IOException e) {
      note("No browser was opened (%s). Copy the link into one.".formatted(e.getMessage()));
    }
  }

  private void note(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }
}
