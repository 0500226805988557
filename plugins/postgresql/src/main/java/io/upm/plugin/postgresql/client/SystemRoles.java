package io.upm.plugin.postgresql.client;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PasswordUtil;

/** The roles of UPM's accounts. */
public final class SystemRoles {
  /**
   * Captures the iteration count and the salt. The count is limited, so that a huge one can't keep
   * the agent busy.
   */
  private static final Pattern VERIFIER =
      Pattern.compile("SCRAM-SHA-256\\$([1-9]\\d{0,5}):([\\w+/=]+)\\$.*");

  private SystemRoles() {}

  /**
   * Returns single-line statements that create the missing roles and set all their privileges and
   * passwords. They are idempotent, and contain no plaintext password.
   *
   * @throws PluginException of kind USER if a password is missing or can't be used
   */
  public static List<String> statements(Instance instance, Accounts accounts) {
    var statements = new ArrayList<String>();
    for (Account account : PostgresEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      if (account.required() || accounts.password(user).isPresent()) {
        String role = Quoted.identifier(user);
        String create =
            "BEGIN IF to_regrole(%s) IS NULL THEN CREATE ROLE %s; END IF; END"
                .formatted(Quoted.literal(role), role);
        statements.add("DO " + Quoted.literal(create));
        String rights =
            account.equals(PostgresEngine.ADMIN)
                ? "SUPERUSER"
                : account.equals(PostgresEngine.REPLICATION) ? "REPLICATION" : "INHERIT";
        String verifier = verifier(requireSingleLine(user, PostgresLogin.password(accounts, user)));
        statements.add(
            "ALTER ROLE %s LOGIN %s VALID UNTIL 'infinity' PASSWORD %s"
                .formatted(role, rights, Quoted.literal(verifier)));
        if (!account.equals(PostgresEngine.ADMIN)) {
          // Standbys synchronize logical slots through this database, and users may revoke it from
          // PUBLIC.
          statements.add("GRANT CONNECT ON DATABASE " + PostgresLogin.MAINTENANCE + " TO " + role);
        }
        if (account.equals(PostgresEngine.MONITOR)) {
          statements.add("GRANT pg_monitor TO " + role);
        }
      }
    }
    return statements;
  }

  /**
   * Returns the {@link #statements} as one transaction that isn't logged. It waits for no standby,
   * because the standby may be waiting for this very password.
   */
  public static String transaction(Instance instance, Accounts accounts) {
    return "BEGIN; SET LOCAL synchronous_commit = local; SET LOCAL log_statement = none;"
        + " SET LOCAL log_min_duration_statement = -1; SET LOCAL log_min_error_statement = panic; "
        + "SET LOCAL pg_stat_statements.track_utility = off; "
        + String.join("; ", statements(instance, accounts))
        + "; COMMIT";
  }

  /** Whether a value of {@code pg_authid.rolpassword} is the SCRAM verifier of a password. */
  public static boolean isVerifierOf(String stored, Password password) {
    Matcher parts = VERIFIER.matcher(stored);
    try {
      return parts.matches()
          && stored.equals(
              PasswordUtil.encodeScramSha256(
                  password.reveal().toCharArray(),
                  Integer.parseInt(parts.group(1)),
                  Base64.getDecoder().decode(parts.group(2))));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Returns the SCRAM verifier of a password, with a new salt. The server accepts it in place of
   * the password.
   */
  public static String verifier(Password password) {
    try {
      return PasswordUtil.encodeScramSha256(password.reveal().toCharArray());
    } catch (IllegalArgumentException e) {
      // Its message may quote a character of the password.
      throw PluginException.user(
          "a password has characters that SCRAM does not allow, such as control characters");
    }
  }

  /** A line of a {@link Passfile} can't hold every character. */
  private static Password requireSingleLine(String user, Password password) {
    if (password.isEmpty() || password.reveal().chars().anyMatch(Character::isISOControl)) {
      throw PluginException.user(
          ("the Secret's key \"%s\" is empty or contains a control character, such as"
                  + " a line break. A password must be a single line of text")
              .formatted(user));
    }
    return password;
  }
}
