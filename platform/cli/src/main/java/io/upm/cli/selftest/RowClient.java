package io.upm.cli.selftest;

import io.upm.cli.connect.UnitShell;
import io.upm.operations.DurationText;
import io.upm.spi.engine.SelfTestProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs a plugin's statements, and interprets the replies. Each method makes one attempt. */
record RowClient(TestedDatabase database, SelfTestProfile profile, RowLedger ledger) {
  /** A client may wait forever for a server that has stopped. */
  private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(2);

  private static final Pattern EPOCH_SECONDS = Pattern.compile("\\b\\d{10}(\\.\\d{1,9})?");
  private static final Pattern LEADER = Pattern.compile("leader=(\\d)\\b");
  private static final int MAX_QUOTED_LENGTH = 400;

  void setUp(String unit) throws InterruptedException {
    if (!profile.setup().isEmpty()) {
      execute(unit, profile.setup());
    }
  }

  /** Writes a batch, and fails unless all its rows are acknowledged. */
  void write(String unit) throws InterruptedException {
    List<String> rows = ledger.nextBatch();
    UnitShell.Reply reply = execute(unit, profile.write().input(rows));
    String text = reply.output() + "\n" + reply.errors();
    List<String> acknowledged =
        rows.stream().filter(row -> profile.write().acknowledges(text, row)).toList();
    ledger.acknowledge(acknowledged);
    if (acknowledged.size() < rows.size()) {
      throw failure(unit + " didn't acknowledge a write", reply);
    }
  }

  Set<String> read(String unit) throws InterruptedException {
    return RowLedger.rowsIn(execute(unit, profile.read()).output());
  }

  /** Returns the server's time. Its log has that clock, which may differ from this machine's. */
  Instant clock(String unit) throws InterruptedException {
    UnitShell.Reply reply = execute(unit, profile.clock());
    Matcher seconds = EPOCH_SECONDS.matcher(reply.output());
    if (!seconds.find()) {
      throw failure(unit + " didn't report its time", reply);
    }
    return Instant.EPOCH.plus(Duration.parse("PT" + seconds.group() + "S"));
  }

  /**
   * Returns the unit that accepts writes of the rows.
   *
   * @param runningUnit the unit to ask, if only the engine knows
   */
  String primary(String runningUnit) throws InterruptedException {
    if (profile.leader().isEmpty()) {
      return database.primary().orElseThrow(() -> new StepFailure("The set has no primary."));
    }
    UnitShell.Reply reply = execute(runningUnit, profile.leader());
    Matcher ordinal = LEADER.matcher(reply.output());
    if (ordinal.find()) {
      return database.units().get(Integer.parseInt(ordinal.group(1)));
    }
    return Optional.of(reply.output().strip())
        .filter(database.units()::contains)
        .orElseThrow(() -> failure(runningUnit + " reports no leader", reply));
  }

  private UnitShell.Reply execute(String unit, String statement) throws InterruptedException {
    UnitShell.Reply reply =
        new DeadlineTask<>(() -> database.execute(unit, statement))
            .run(STATEMENT_TIMEOUT)
            .orElseThrow(() ->
                new StepFailure(
                    "The client in %s got no reply within %s."
                        .formatted(unit, DurationText.format(STATEMENT_TIMEOUT))));
    if (reply.exitCode() != 0) {
      throw failure(
          "The client in %s exited with code %d".formatted(unit, reply.exitCode()), reply);
    }
    return reply;
  }

  private static StepFailure failure(String summary, UnitShell.Reply reply) {
    String text = (reply.errors() + " " + reply.output()).strip().replaceAll("\\s+", " ");
    return new StepFailure(
        summary + ": " + text.substring(0, Math.min(text.length(), MAX_QUOTED_LENGTH)));
  }
}
