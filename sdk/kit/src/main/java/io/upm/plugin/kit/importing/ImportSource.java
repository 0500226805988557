package io.upm.plugin.kit.importing;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The server that an import reads from, and how to log in to it.
 *
 * @param ca the CA certificates in PEM; empty unless the server's certificate is verified
 */
public record ImportSource(
    String host, int port, String user, Password password, Tls tls, String ca) {

  /** How connections to the source are protected. */
  public enum Tls {
    /** They are encrypted, and the certificate must be for the host and from the CA. */
    VERIFY,
    /** They are encrypted. */
    REQUIRE,
    /** They are not encrypted. */
    DISABLE
  }

  /**
   * Combines the parameters with the action's Secret. The source is verified by default.
   *
   * @throws PluginException of kind USER if the Secret lacks a key
   */
  public static ImportSource of(
      ImportParameters parameters, ActionContext context, int defaultPort) {
    return of(parameters, context, defaultPort, () -> false);
  }

  /**
   * Combines the parameters with the action's Secret, and keeps the mode of a running import.
   *
   * @param runsUnverified whether the import is running without verifying its source. It is asked
   *     only if the user has given neither a mode nor a CA
   * @throws PluginException of kind USER if the Secret lacks a key
   */
  public static ImportSource of(
      ImportParameters parameters,
      ActionContext context,
      int defaultPort,
      BooleanSupplier runsUnverified) {
    Password password =
        context
            .secret("password")
            .orElseThrow(() ->
                PluginException.user(
                    "The Secret has no key \"password\" with the source's password."));
    if (parameters.user().isEmpty()) {
      throw PluginException.user("The source's address has no user. Write it as USER@HOST.");
    }
    return of(
        parameters,
        context,
        defaultPort,
        parameters.user(),
        password,
        () -> runsUnverified.getAsBoolean() ? Tls.REQUIRE : Tls.VERIFY);
  }

  /**
   * Like {@link #of}, for an engine whose servers may need neither a user name nor a password.
   *
   * @param defaultTls the mode if the user has given neither a mode nor a CA
   */
  public static ImportSource withOptionalLogin(
      ImportParameters parameters,
      ActionContext context,
      int defaultPort,
      String defaultUser,
      Tls defaultTls) {
    return of(
        parameters,
        context,
        defaultPort,
        parameters.user().isEmpty() ? defaultUser : parameters.user(),
        context.secret("password").orElse(Password.of("")),
        () -> defaultTls);
  }

  private static ImportSource of(
      ImportParameters parameters,
      ActionContext context,
      int defaultPort,
      String user,
      Password password,
      Supplier<Tls> defaultTls) {
    if (password.reveal().chars().anyMatch(Character::isISOControl)) {
      throw PluginException.user(
          "The source's password contains a control character, such as a line break. It must be a single line of text.");
    }
    String ca = context.secret("ca.crt").map(Password::reveal).orElse("");
    Tls tls =
        parameters.tls() != null
            ? Tls.valueOf(parameters.tls().toUpperCase(Locale.ROOT))
            : ca.isEmpty() ? defaultTls.get() : Tls.VERIFY;
    if (tls == Tls.VERIFY && ca.isEmpty()) {
      ca = PublicRoots.pem();
    }
    if (tls == Tls.VERIFY && !ca.contains("-----BEGIN CERTIFICATE-----")) {
      throw PluginException.user(
          "The source's certificate can't be verified without its CA. Pass the CA's certificate in PEM with --ca-file.");
    }
    int port = Objects.requireNonNullElse(parameters.port(), defaultPort);
    return new ImportSource(
        parameters.host(), port, user, password, tls, tls == Tls.VERIFY ? ca : "");
  }

  /** Returns the exception for a failed login. */
  public PluginException loginFailed(String reason, Throwable cause) {
    String advice =
        reason.matches("(?is).*(SSL|TLS|certificate|hostnameverifier).*")
            ? "The source's certificate must be for that host, and from a public CA or the one in --ca-file. --tls require skips this check, and a source without TLS needs --tls disable."
            : "Check the address and the password, and that the source accepts connections from the UnitSet's Pods.";
    return PluginException.user(
        "UPM can't log in to the source %s:%d as %s: %s. %s"
            .formatted(host, port, user, reason.replaceFirst("\\.$", ""), advice),
        cause);
  }
}
