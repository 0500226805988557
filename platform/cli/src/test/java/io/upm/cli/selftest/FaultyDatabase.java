package io.upm.cli.selftest;

import io.upm.cli.connect.UnitShell;
import io.upm.spi.engine.SelfTestProfile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** A database in memory, with a fault that no real engine shows on demand. */
final class FaultyDatabase implements TestedDatabase {
  enum Fault {
    NONE,
    NEVER_READY,
    NO_ACKNOWLEDGEMENT,
    KEEPS_PRIMARY,
    LOSES_LAST_ROW,
    REFUSES_FIRST_WRITE_AFTER_FAILOVER,
    REJOINS_EMPTY,
    IGNORES_LOGS,
    IGNORES_TARGET,
    SNAPSHOT_LACKS_LAST_ROW
  }

  static final SelfTestProfile PROFILE =
      SelfTestProfile.of(
          "", new SelfTestProfile.Write("{rows}", "put {row}", "stored {row}"), "list");

  /** The clock advances by a second with each row. */
  private static final long FIRST_SECOND = 1_800_000_000L;

  final CountDownLatch creating = new CountDownLatch(1);
  private final Fault fault;
  private final List<String> rows = new ArrayList<>();
  private List<String> restored = List.of();
  private int rowsInBackup;
  private boolean stopped;
  private boolean refusesWrite;

  FaultyDatabase(Fault fault) {
    this.fault = fault;
  }

  @Override
  public String create() throws InterruptedException {
    creating.countDown();
    if (fault == Fault.NEVER_READY) {
      new CountDownLatch(1).await();
    }
    return "It is ready.";
  }

  @Override
  public List<String> units() {
    return List.of("acme-0", "acme-1", "acme-2");
  }

  @Override
  public Optional<String> primary() {
    return Optional.of(stopped && fault != Fault.KEEPS_PRIMARY ? "acme-1" : "acme-0");
  }

  @Override
  public UnitShell.Reply execute(String unit, String statement) {
    return switch (statement) {
      case "list" -> printed(rowsOf(unit).toString());
      case "time" -> printed((FIRST_SECOND + rows.size()) + ".250000");
      case "leader" -> printed(stopped ? "acme-0\n" : "leader=2");
      default -> put(statement);
    };
  }

  private List<String> rowsOf(String unit) {
    if (unit.equals("clone-0")) {
      return rows.subList(0, rows.size() - (fault == Fault.SNAPSHOT_LACKS_LAST_ROW ? 1 : 0));
    }
    if (unit.equals("restored-0")) {
      return restored;
    }
    return stopped && unit.equals("acme-0") && fault == Fault.REJOINS_EMPTY ? List.of() : rows;
  }

  private UnitShell.Reply put(String statement) {
    String confirmations = statement.replace("put", "stored");
    if (refusesWrite) {
      refusesWrite = false;
      return new UnitShell.Reply(1, confirmations, "The commit failed.");
    }
    rows.addAll(statement.replace("put ", "").lines().toList());
    return printed(fault == Fault.NO_ACKNOWLEDGEMENT ? "no replicas" : confirmations);
  }

  private static UnitShell.Reply printed(String output) {
    return new UnitShell.Reply(0, output, "");
  }

  @Override
  public void stop(String unit) {
    stopped = true;
    refusesWrite = fault == Fault.REFUSES_FIRST_WRITE_AFTER_FAILOVER;
    if (fault == Fault.LOSES_LAST_ROW) {
      rows.removeLast();
    }
  }

  @Override
  public void start(String unit) {}

  @Override
  public Optional<String> snapshotObstacle() {
    return Optional.empty();
  }

  @Override
  public String cloneFromSnapshot() {
    return "clone-0";
  }

  @Override
  public String backUp() {
    rowsInBackup = rows.size();
    return "s3://backups/acme/";
  }

  @Override
  public String restore(String location, Optional<Instant> until) {
    int count =
        until
            .filter(_ -> fault != Fault.IGNORES_LOGS)
            .map(time -> (int) (time.getEpochSecond() - FIRST_SECOND))
            .orElse(rowsInBackup);
    restored = fault == Fault.IGNORES_TARGET ? rows : rows.subList(0, count);
    return "restored-0";
  }

  @Override
  public void delete() {}

  @Override
  public List<String> problems() {
    return List.of("Hint: Check the node.");
  }
}
