package io.upm.cli.hub;

import io.upm.cli.hubclient.HubClient;
import io.upm.cli.hubclient.HubFailure;
import io.upm.cli.hubclient.HubOptions;
import io.upm.cli.hubclient.StoredLogins;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.UserTerminal;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm hub logout}. */
@Command(
    name = "logout",
    description =
        "Revokes the API token that upm hub login has created, and deletes the stored login.",
    exitCodeList = {
      "0:done, or you were not logged in",
      ExitCodes.HELP_USAGE,
      "4:the hub is unreachable, so the login was kept"
    },
    footer = "  upm hub logout")
final class HubLogoutCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "URL",
      description = "The hub. Default: the variable UPM_HUB_URL, or else the most recent login.")
  private @Nullable String url;

  @Option(names = "--force", description = "Deletes the login even if its token can't be revoked.")
  private boolean force;

  @Override
  public Integer call() {
    UserTerminal terminal = UserTerminal.of(spec);
    var logins = new StoredLogins(terminal);
    Optional<URI> hub = HubOptions.select("URL", url, terminal);
    String result =
        hub.flatMap(logins::find)
            .map(login -> {
              String outcome = revoke(login, terminal);
              logins.remove(login);
              return "You are logged out of %s. %s".formatted(login.url(), outcome);
            })
            .orElse(
                "You are not logged in to %s.".formatted(hub.map(URI::toString).orElse("a hub")));
    spec.commandLine().getOut().println(result);
    spec.commandLine().getOut().flush();
    return ExitCodes.OK;
  }

  private String revoke(StoredLogins.Login login, UserTerminal terminal) {
    String stillValid = "The API token is still valid. Revoke it in the console under My account.";
    try (var hub =
        new HubClient(URI.create(login.url()), login.ca(), HubOptions.DEFAULT_TIMEOUT, terminal)) {
      TokenExchange.revoke(hub, login);
      return login.tokenId() == null ? stillValid : "The API token was revoked.";
    } catch (HubFailure e) {
      if (force) {
        return stillValid;
      }
      throw new CliException(
          e.exitCode(),
          "%s The login was kept. To delete it without revoking its token, add --force."
              .formatted(e.getMessage()));
    }
  }
}
