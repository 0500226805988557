package io.upm.hub.api;

import java.util.List;
import java.util.Optional;

/** The accounts as they are now, for work that outlasts a request. */
public interface AccountDirectory {
  /**
   * An enabled account.
   *
   * @param id differs between two accounts that had the same name at different times
   */
  record Account(String id, Caller caller) {}

  /** Returns nothing for an account that is disabled or doesn't exist. */
  Optional<Account> byName(String name);

  /** Returns the enabled accounts. */
  List<Account> all();
}
