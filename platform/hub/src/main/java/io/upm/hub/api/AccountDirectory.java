package io.upm.hub.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The accounts as they are now, for work that outlasts a request. */
public interface AccountDirectory {
  /**
   * An enabled account.
   *
   * @param id differs between two accounts that had the same name at different times
   * @param created anything older that has its name belongs to a previous account
   * @param provisioned when an administrator created it or last set its password, and so could have
   *     signed in with it; 1970 for an OIDC account
   * @param joined when it was added to each local group
   */
  record Account(
      String id, Caller caller, Instant created, Instant provisioned, Map<String, Instant> joined) {
    public Account(String id, Caller caller) {
      this(id, caller, Instant.EPOCH, Instant.EPOCH, Map.of());
    }
  }

  /** Returns nothing for an account that is disabled or doesn't exist. */
  Optional<Account> byName(String name);

  /** Returns the enabled accounts. */
  List<Account> all();
}
