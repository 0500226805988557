package io.upm.cli.hub;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubFailure;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.hubclient.HubRequest;
import io.upm.cli.hubclient.StoredLogins;
import io.upm.cli.hubclient.TokenInput;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.Printable;
import io.upm.cli.support.UserTerminal;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm hub login}. */
@Command(
    name = "login",
    description = {
      "Logs in to a hub for the commands upm cluster and upm ticket. It asks for a user name and"
          + " password, or for an API token from the console. It then creates an API token of its"
          + " own, and stores it in ~/.config/upm/hubs.json. The password is not stored."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the token can't be created or stored",
      ExitCodes.HELP_USAGE,
      "4:the hub is unreachable, or the credentials are wrong"
    },
    footer = {
      "  upm hub login https://upm.example.com",
      "  upm hub login https://upm.example.com --token-stdin < token.txt"
    })
final class HubLoginCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "URL",
      description = "The hub. Default: the variable UPM_HUB_URL, or else the most recent login.")
  private @Nullable String url;

  @Option(
      names = {"-u", "--user"},
      paramLabel = "NAME",
      description = "Name of a local account.")
  private @Nullable String user;

  @Option(
      names = "--password-stdin",
      description = "Reads the password of --user from standard input.")
  private boolean passwordPiped;

  @Mixin private final TokenInput tokenInput = new TokenInput();

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description = "The hub's CA in PEM format, if it is private. It is stored with the login.")
  private @Nullable String caFile;

  @Option(
      names = "--expires-in",
      paramLabel = "TIME",
      description = "Lifetime of the login, such as 12h or 90d. Default: 30d.")
  private String lifetime = "30d";

  @Override
  public Integer call() {
    UserTerminal terminal = UserTerminal.of(spec);
    checkOptions(terminal);
    URI origin =
        HubOptions.select("URL", url, terminal)
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.USAGE,
                    "the hub's URL is missing. Run: upm hub login https://upm.example.com"));
    String ca = HubOptions.certificates(origin, caFile, terminal);
    var logins = new StoredLogins(terminal);
    Optional<StoredLogins.Login> previous = logins.find(origin);
    try (var hub = new HubClient(origin, ca, HubOptions.DEFAULT_TIMEOUT, terminal)) {
      // A wrong URL or CA is reported before the user types a secret.
      JsonNode session = hub.send(HubRequest.get("/session"));
      var login = new TokenExchange(hub, ca, logins, lifetime);
      String name = tokenInput.isPiped() ? "" : user != null ? user : askUser(session, terminal);
      String token = name.isEmpty() ? tokenInput.read("API token") : "";
      String result =
          name.isEmpty() ? login.withToken(token) : login.withPassword(name, password(terminal));
      // Revoking a token also revokes those that were created with it.
      previous.filter(old -> !old.token().equals(token)).ifPresent(old -> revokePrevious(hub, old));
      spec.commandLine().getOut().println(result);
      spec.commandLine().getOut().flush();
      return ExitCodes.OK;
    }
  }

  private void checkOptions(UserTerminal terminal) {
    tokenInput.refuseArgument();
    if (tokenInput.isPiped() && (user != null || passwordPiped)) {
      throw new CliException(
          ExitCodes.USAGE, "--token-stdin can't be used together with --user or --password-stdin");
    }
    if (user == null ? passwordPiped : user.isBlank()) {
      throw new CliException(ExitCodes.USAGE, "--user: the name of the account is missing");
    }
    if (!terminal.isInteractive() && !tokenInput.isPiped() && !passwordPiped) {
      throw new CliException(
          ExitCodes.USAGE,
          "there is no terminal to ask for the credentials. Pipe an API token into --token-stdin,"
              + " or a password into --user NAME --password-stdin");
    }
  }

  private String askUser(JsonNode session, UserTerminal terminal) {
    if (session.has("oidcProvider")) {
      warn(
          "If you sign in with %s, create an API token in the console under My account."
              .formatted(Printable.field(session, "oidcProvider")));
    }
    return terminal.ask("User name (leave it empty to enter an API token): ").strip();
  }

  private String password(UserTerminal terminal) {
    return terminal.isInteractive()
        ? terminal.askSecret("Password: ")
        : InputFiles.read("--password-stdin", InputFiles.STANDARD_INPUT, terminal)
            .replaceFirst("\\r?\\n\\z", "");
  }

  private void revokePrevious(HubClient hub, StoredLogins.Login previous) {
    try {
      TokenExchange.revoke(hub, previous);
    } catch (HubFailure e) {
      warn("The token of the previous login was not revoked: " + e.getMessage());
    }
  }

  private void warn(String message) {
    spec.commandLine().getErr().println(message);
    spec.commandLine().getErr().flush();
  }
}
