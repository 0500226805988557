package io.upm.records.standby;

import io.upm.spi.Password;
import java.time.Instant;
import java.util.Optional;

/**
 * The runtime's request to an agent about the password that a declared user's Secret has.
 *
 * @param host the hosts that the user connects from; empty if the engine's users have none
 */
public record PasswordQuery(Purpose purpose, String user, String host, Password password) {
  /** What the agent does with the password. */
  public enum Purpose {
    /** It passes it on to the set's standbys. */
    SHARE,
    /** It compares it with the hash in its server, and sends an {@link Answer}. */
    CHECK
  }

  /** How a password relates to a server's data. */
  public enum Verdict {
    CURRENT,
    /** The user has no password there, and this one isn't known to have been in use. */
    NO_USER,
    DIFFERENT
  }

  /**
   * The result of a check.
   *
   * @param current the user's password in the server, if it differs and the agent knows it
   * @param dataUntil ranks the answers of a standby's units
   */
  public record Answer(Verdict verdict, Optional<Password> current, Instant dataUntil) {}
}
