package io.upm.testkit.scenario;

import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The application of a walk. It writes all the time, and notices if a set that has been Ready for
 * 15 s accepts no write. During a password rotation it tries both passwords.
 */
final class WalkClient implements AutoCloseable {
  private static final Duration READY_WITHOUT_WRITES = Duration.ofSeconds(15);

  private final ScenarioRun run;
  private final ScenarioSet set;
  private final AtomicInteger connections = new AtomicInteger();
  private final BackgroundWriter writer;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> checks;
  private volatile List<ScenarioSet> logins;
  private volatile @Nullable String violation;
  private Instant silentSince = Instant.now();
  private int writesSeen;

  WalkClient(ScenarioRun run, ScenarioSet set) {
    this.run = run;
    this.set = set;
    logins = List.of(set);
    writer = new BackgroundWriter(this::connect, set.acknowledged);
    checks = timer.scheduleWithFixedDelay(this::checkReadyMeansWritable, 1, 1, TimeUnit.SECONDS);
  }

  /** Runs a rotation, during which the set's current passwords may stay in force. */
  void duringRotation(DataSafety.Check rotation) throws Exception {
    logins = List.of(set, set.withCurrentPasswords());
    rotation.run();
    logins = List.of(set);
  }

  /** Describes the first time that the set was Ready without accepting a write. */
  Optional<String> violation() {
    return checks.state() == Future.State.FAILED
        ? Optional.of("The check of the Ready condition failed: " + checks.exceptionNow())
        : Optional.ofNullable(violation);
  }

  private EngineAdapter.IdWriter connect() throws Exception {
    List<ScenarioSet> candidates = logins;
    return run.engine.openWriter(candidates.get(connections.getAndIncrement() % candidates.size()));
  }

  private void checkReadyMeansWritable() {
    if (!isReadyWithoutNewWrites()) {
      writesSeen = set.acknowledged.size();
      silentSince = Instant.now();
    } else if (violation == null && Instant.now().isAfter(silentSince.plus(READY_WITHOUT_WRITES))) {
      // The writer may still wait on an old connection, so only a new one proves anything.
      Optional<String> error = writeOnNewConnection();
      if (error.isPresent() && isReadyWithoutNewWrites()) {
        violation =
            "%s has been Ready since %s, but accepts no write: %s"
                .formatted(set.name(), silentSince, error.get());
      }
    }
  }

  private boolean isReadyWithoutNewWrites() {
    return set.acknowledged.size() == writesSeen && run.namespace.isReady("UnitSet", set.name());
  }

  /** Returns the errors, or empty if a write was acknowledged. */
  private Optional<String> writeOnNewConnection() {
    var errors = new ArrayList<String>();
    for (ScenarioSet login : logins) {
      try (EngineAdapter.IdWriter connection = run.engine.openWriter(login)) {
        writer.writeNextId(connection);
        return Optional.empty();
      } catch (Exception | AssertionError e) {
        errors.add(e.toString());
      }
    }
    return Optional.of(String.join("; ", errors));
  }

  @Override
  public void close() {
    timer.shutdownNow();
    writer.close();
  }
}
