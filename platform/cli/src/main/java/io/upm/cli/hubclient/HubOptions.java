package io.upm.cli.hubclient;

import io.upm.cli.support.CliException;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.UserTerminal;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and variables that select a hub, and the token for it. */
public final class HubOptions {
  public static final String URL_VARIABLE = "UPM_HUB_URL";
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private static final String TOKEN_VARIABLE = "UPM_HUB_TOKEN_FILE";
  private static final String CA_VARIABLE = "UPM_HUB_CA_FILE";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = "--hub",
      paramLabel = "URL",
      description = "The hub. Default: the variable UPM_HUB_URL, or else the most recent login.")
  private @Nullable String url;

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description =
          "The hub's CA in PEM format. Default: the variable UPM_HUB_CA_FILE, or else the login's.")
  private @Nullable String caFile;

  @Option(
      names = "--request-timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "How long to wait for each answer of the hub. Default: 30s.")
  private Duration timeout = DEFAULT_TIMEOUT;

  /**
   * Returns a client that has the user's token for the selected hub.
   *
   * @throws CliException if there is none
   */
  public HubClient open() {
    UserTerminal terminal = UserTerminal.of(command);
    if (url == null
        && terminal.variable(URL_VARIABLE).isEmpty()
        && terminal.variable(TOKEN_VARIABLE).isPresent()) {
      throw new CliException(
          ExitCodes.USAGE,
          "%s is set, but not the hub that the token is for. Set %s, or add --hub."
              .formatted(TOKEN_VARIABLE, URL_VARIABLE));
    }
    URI hub = select("--hub", url, terminal).orElseThrow(() -> notLoggedIn("a hub", "URL"));
    return open(hub, certificates(hub, caFile, terminal), timeout, terminal);
  }

  /**
   * Returns a client that has the user's token for this hub.
   *
   * @throws CliException if there is none
   */
  public static HubClient open(
      URI hub, @Nullable String ca, Duration timeout, UserTerminal terminal) {
    Optional<String> file = variableFor(hub, TOKEN_VARIABLE, terminal);
    String token =
        file.map(name ->
                CredentialText.token(
                    TOKEN_VARIABLE, InputFiles.read(TOKEN_VARIABLE, name, terminal)))
            .or(() -> new StoredLogins(terminal).find(hub).map(StoredLogins.Login::token))
            .orElseThrow(() -> notLoggedIn(hub.toString(), hub.toString()));
    return new HubClient(hub, ca, timeout, terminal)
        .useToken(
            token,
            file.map(name -> "Put a valid token into %s.".formatted(name))
                .orElse("To log in again, run: upm hub login " + hub));
  }

  /** Returns the given hub, or else that of the variable, or else that of the most recent login. */
  public static Optional<URI> select(String option, @Nullable String given, UserTerminal terminal) {
    return Optional.ofNullable(given)
        .map(text -> HubAddress.forTokens(option, text))
        .or(() -> hubOfVariable(terminal))
        .or(() ->
            new StoredLogins(terminal)
                .mostRecent()
                .map(login -> HubAddress.forTokens("the stored login", login.url())));
  }

  /** Returns the CA of the given file, or else of the variable, or else of the hub's login. */
  public static @Nullable String certificates(
      URI hub, @Nullable String file, UserTerminal terminal) {
    return Optional.ofNullable(file)
        .map(name -> CredentialText.certificates("--ca-file", name, terminal))
        .or(() ->
            variableFor(hub, CA_VARIABLE, terminal)
                .map(name -> CredentialText.certificates(CA_VARIABLE, name, terminal)))
        .or(() -> new StoredLogins(terminal).find(hub).map(StoredLogins.Login::ca))
        .orElse(null);
  }

  /** If the environment names a hub, its token and CA are not used for another one. */
  private static Optional<String> variableFor(URI hub, String name, UserTerminal terminal) {
    return terminal.variable(name).filter(_ -> hubOfVariable(terminal).orElse(hub).equals(hub));
  }

  private static Optional<URI> hubOfVariable(UserTerminal terminal) {
    return terminal.variable(URL_VARIABLE).map(text -> HubAddress.forTokens(URL_VARIABLE, text));
  }

  private static CliException notLoggedIn(String hub, String url) {
    return new CliException(
        ExitCodes.NO_HUB, "you are not logged in to %s. Run: upm hub login %s".formatted(hub, url));
  }
}
