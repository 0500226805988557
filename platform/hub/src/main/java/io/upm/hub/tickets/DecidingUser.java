package io.upm.hub.tickets;

import io.upm.hub.api.AccountDirectory.Account;

/** An enabled account, with the rights that it has now in all targets of one ticket. */
record DecidingUser(Account account, boolean seesTargets, boolean ownsTargets) {
  Ticket.User user() {
    return Ticket.User.of(account);
  }
}
