package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Holds the start of a cleanly stopped primary that has unlogged relations, until its topology has
 * chosen its role. A start as a standby would empty them (ResetUnloggedRelations in xlog.c), and
 * only the topology knows whether another server has taken over.
 *
 * <p>The invariant is that a server starts as a primary only with a permit that has not expired. A
 * permit is valid for one start.
 */
public final class HeldPrimaryStart {
  /** The health fact with the {@link StoppedPrimary} of a server that waits for its role. */
  public static final String FACT = "stoppedPrimary";

  private static final String WAITING =
      "the server waits for its PostgresReplication to confirm that it is still the primary,"
          + " because a start as a standby would empty its unlogged tables. If this lasts, check"
          + " that the runtime is running, and that the PostgresReplication is not paused";
  private static final String UNREADABLE = "the data directory can't be read";

  private final AgentContext agent;
  private byte[] inspectedControlFile = new byte[0];
  private Optional<StoppedPrimary> inspected = Optional.empty();
  private Optional<Instant> permittedUntil = Optional.empty();

  HeldPrimaryStart(AgentContext agent) {
    this.agent = agent;
  }

  /**
   * Returns what the server waits for, or empty if it can start.
   *
   * @param withStandbyFacts adds the set's role towards its standbys in other clusters
   */
  synchronized Optional<Health> awaits(Instance instance, UnaryOperator<Health> withStandbyFacts) {
    Optional<StoppedPrimary> stopped = find(instance);
    if (stopped.isEmpty()) {
      return Optional.empty();
    }
    // The runtime takes the standby facts of an engine that is down for incomplete.
    Health health = withStandbyFacts.apply(Health.notReady(WAITING));
    return switch (StandbyCodec.decodeFacts(health.facts()).role()) {
      case CHECKING -> Optional.of(health);
      case NONE, SOURCE, LEAVING ->
          isPermitted()
              ? Optional.empty()
              : Optional.of(health.withFact(FACT, stopped.get().toString()));
      default -> {
        StandbyStart.createStandbySignal(PostgresLayout.of(instance).data());
        yield Optional.empty();
      }
    };
  }

  /**
   * Ends the wait, unless the server has run since the topology saw it.
   *
   * @param primaryUntil until when it may start as the primary; empty if it must be a standby
   * @return whether the server was waiting
   */
  public synchronized boolean release(
      Instance instance, StoppedPrimary observed, Optional<Instant> primaryUntil) {
    if (!find(instance).equals(Optional.of(observed))) {
      return false;
    }
    permittedUntil = primaryUntil;
    if (primaryUntil.isEmpty()) {
      StandbyStart.createStandbySignal(PostgresLayout.of(instance).data());
    }
    return true;
  }

  /**
   * Uses up the permit, and returns whether the server starts as the primary.
   *
   * @throws PluginException if it must wait first, because the preparation of the start has
   *     upgraded its data or outlasted the permit
   */
  synchronized boolean takePermit(Instance instance) {
    boolean isValid = isPermitted();
    permittedUntil = Optional.empty();
    if (find(instance).isEmpty()) {
      return false;
    }
    if (!isValid) {
      throw PluginException.retryable(WAITING, null);
    }
    return true;
  }

  private boolean isPermitted() {
    return permittedUntil.filter(agent.clock().instant()::isBefore).isPresent();
  }

  /** This runs several times a second, so it inspects each state of the data only once. */
  private Optional<StoppedPrimary> find(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    Path data = layout.data();
    Path controlFile = data.resolve("global/pg_control");
    if (!PostgresEngine.isReplicated(instance.mode())
        || !Files.exists(controlFile)
        || Files.exists(data.resolve(StandbyStart.STANDBY_SIGNAL))
        || !layout.dataMajor().equals(Optional.of(PostgresEngine.majorVersion(instance)))
        || !StandbyStart.isMarkedInSync(instance)) {
      return Optional.empty();
    }
    byte[] control = FileWork.get(UNREADABLE, () -> Files.readAllBytes(controlFile));
    if (!Arrays.equals(control, inspectedControlFile)) {
      inspected =
          StoppedPrimary.ofControlData(
                  PostgresPrograms.of(instance).controlData(agent.processes(), data))
              .filter(_ -> FileWork.get(UNREADABLE, () -> hasUnloggedRelations(data)));
      inspectedControlFile = control;
    }
    return inspected;
  }

  /** Only unlogged tables, their indexes and unlogged sequences have an initialization fork. */
  private static boolean hasUnloggedRelations(Path data) throws IOException {
    for (String folder : List.of("base", "pg_tblspc")) {
      try (Stream<Path> files = Files.walk(data.resolve(folder), FileVisitOption.FOLLOW_LINKS)) {
        if (files.anyMatch(file -> file.toString().endsWith("_init"))) {
          return true;
        }
      }
    }
    return false;
  }
}
