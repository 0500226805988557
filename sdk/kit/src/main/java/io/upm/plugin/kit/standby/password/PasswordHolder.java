package io.upm.plugin.kit.standby.password;

import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.spi.engine.Account;
import java.util.List;
import java.util.Optional;

/** A unit of a source or a standby, with what its engine knows about passwords. */
public interface PasswordHolder extends ArchivingUnit {
  /** Returns the accounts whose passwords a standby needs. */
  List<Account> sharedAccounts();

  /** Returns empty if the engine can't compare passwords with those in its server. */
  Optional<ServerPasswords> storedPasswords();

  /** Whether a primary resets the passwords of UPM's accounts to those of its Secret. */
  boolean enforcesSecret();

  /** Whether the volume says that the set is a standby, or is fenced. */
  boolean hasStandbyRole();
}
