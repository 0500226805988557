package io.upm.cli.selftest;

import io.upm.cli.connect.UnitShell;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The operations of the self-test on one engine. Each blocks until it is done or interrupted, and
 * throws an unchecked exception if it fails.
 */
interface TestedDatabase {
  /** Creates the set, waits until it is ready, and returns a description of what runs. */
  String create() throws InterruptedException;

  /** Returns the names of the set's units, by ordinal. */
  List<String> units();

  /** Returns the primary that status reports. */
  Optional<String> primary();

  /** Sends a statement to the engine's client in a unit's Pod. */
  UnitShell.Reply execute(String unit, String statement) throws InterruptedException;

  /** Stops a unit's engine without a switchover, and doesn't wait. */
  void stop(String unit) throws InterruptedException;

  /** Starts a unit's engine, and waits until the whole set is ready. */
  void start(String unit) throws InterruptedException;

  /** Takes a backup, and returns its location. */
  String backUp() throws InterruptedException;

  /** Restores a backup into a new set, and returns the name of its unit. */
  String restore(String location, Optional<Instant> until) throws InterruptedException;

  /** Returns why the set's volumes have no snapshots. */
  Optional<String> snapshotObstacle();

  /** Clones the set from a new snapshot, and returns the name of the clone's unit. */
  String cloneFromSnapshot() throws InterruptedException;

  /** Deletes all sets with their volumes, as far as they exist. */
  void delete() throws InterruptedException;

  /** Returns the problems that status reports, each with its hint. It never fails. */
  List<String> problems();
}
