package io.upm.testkit.capability;

import io.upm.testkit.engine.TestUnit;
import java.util.Collection;

/**
 * Writes numbered records to a server, and reads them back. That is all that the contracts of
 * backups, the log archive, the standby and the upgrade check need. For each other capability, also
 * implement its subinterface.
 *
 * <p>Each method gets the unit to use, and should open a connection of its own, because the
 * contracts restart servers and use several at once.
 */
public interface Workload {
  /** Prepares a new, empty server, for example by creating a table and a user. */
  default void prepare(TestUnit unit) throws Exception {}

  /**
   * Writes one record, and returns once the server has acknowledged it. Write as an application's
   * user, because an administrator can often write to a read-only server.
   *
   * @throws Exception if the server refuses the record, or doesn't answer
   */
  void write(TestUnit unit, int number) throws Exception;

  /** Returns the numbers of all records, in any order. */
  Collection<Integer> read(TestUnit unit) throws Exception;
}
