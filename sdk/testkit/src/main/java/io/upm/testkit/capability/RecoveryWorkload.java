package io.upm.testkit.capability;

import io.upm.spi.capability.TableName;
import io.upm.testkit.engine.TestUnit;
import java.util.Collection;

/** What the contract of the recovery needs: an accident, and a way to read any table. */
public interface RecoveryWorkload extends Workload {
  /** Returns the name of the database with the records. */
  String database();

  /**
   * Returns the name of the table with the records. For an engine that restores directly it is
   * {@link TableName#NONE}, and the other methods mean the whole database.
   */
  TableName table();

  /** Drops that table, and creates it again without records. */
  void dropAndRecreateTable(TestUnit unit) throws Exception;

  /** Returns the numbers of the records in a recovered copy of that table. */
  Collection<Integer> read(TestUnit unit, String database, TableName table) throws Exception;

  /** Returns the qualified names of the users' tables, wherever a recovery could put one. */
  Collection<String> listTables(TestUnit unit) throws Exception;
}
