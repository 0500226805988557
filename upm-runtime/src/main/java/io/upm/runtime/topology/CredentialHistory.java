package io.upm.runtime.topology;

import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Remembers the previous passwords of one topology object, in memory only. The runtime reads a
 * changed Secret before the databases have its new passwords, and must still be able to log in
 * until they do. Thread-safe.
 */
final class CredentialHistory {
  /** A Secret may be corrected several times before a database accepts it. */
  private static final int MAX_PREVIOUS = 3;

  private final Map<String, Credential> last = new HashMap<>();

  /** Returns the credential for a purpose, with its previous passwords. */
  synchronized Credential credential(String purpose, String user, Password password) {
    Credential before = last.get(purpose);
    if (before != null && before.user().equals(user) && before.password().equals(password)) {
      return before;
    }
    List<Password> previous =
        before == null || !before.user().equals(user)
            ? List.of()
            : Stream.concat(Stream.of(before.password()), before.former().stream())
                .filter(one -> !one.equals(password))
                .limit(MAX_PREVIOUS)
                .toList();
    var next = new Credential(user, password, previous);
    last.put(purpose, next);
    return next;
  }

  /**
   * Adds the old passwords that the agents report their engines still use. This process has never
   * seen those if the Secret changed while the set was stopped or deleted.
   *
   * @param outdated for each agent, the old passwords by user
   */
  static Credential withOutdated(Credential credential, List<Map<String, Password>> outdated) {
    List<Password> previous =
        Stream.concat(
                credential.former().stream(),
                outdated.stream().flatMap(one -> Stream.ofNullable(one.get(credential.user()))))
            .filter(one -> !one.equals(credential.password()))
            .distinct()
            .toList();
    return new Credential(credential.user(), credential.password(), previous);
  }
}
