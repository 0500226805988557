package io.upm.spi.topology;

import io.upm.spi.Password;
import java.util.List;
import java.util.Objects;

/**
 * A user and its password.
 *
 * @param user the name of the account
 * @param password the password in the Secret
 * @param former the Secret's previous passwords that the runtime remembers, newest first. Nodes may
 *     not have the current one yet. Try them only where the current one is rejected.
 */
public record Credential(String user, Password password, List<Password> former) {
  public Credential {
    Objects.requireNonNull(user, "user");
    Objects.requireNonNull(password, "password");
    former = List.copyOf(former);
  }

  /** Creates a credential without previous passwords. */
  public Credential(String user, Password password) {
    this(user, password, List.of());
  }
}
