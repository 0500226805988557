package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.Participant;
import io.upm.plugin.postgresql.archive.SavedSlots;
import io.upm.plugin.postgresql.engine.UnloggedRowsWatch;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.records.catalog.OmittedRows;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps planned work from losing what only the primary has: the rows of unlogged tables, and
 * logical slots that don't fail over. It keeps them if it shuts down cleanly and {@linkplain
 * PrimaryResumption stays the primary}. Has no side effects.
 *
 * <p>Unless the user has given them up, a switchover waits, the runtime restarts the primary in
 * place, and a failover waits for a primary that has shut down cleanly. After a crash or in a
 * partition, a failover doesn't wait.
 */
record UnreplicatedDataGuard(PostgresSituation situation) {

  /** Enough for a Pod to start on another node. */
  static final Duration RESTART_TIMEOUT = Duration.ofMinutes(5);

  /** Keys of the facts with the guarded data as a phrase, and with what the user can do. */
  static final String DATA = "unreplicated";

  static final String REMEDY = "unreplicatedRemedy";

  /** Key of a fact that is present while unlogged tables have rows, also if they are given up. */
  private static final String HAS_ROWS = "unloggedRows";

  /** Key of the fact with the time when a failover first waited for the primary's restart. */
  private static final String STOPPED_SINCE = "stoppedSince";

  /**
   * The guard's part of an observation.
   *
   * @param primaries the reports of the agents whose servers are ready primaries
   * @param shutDownAt the end of the most advanced WAL that ends with a shutdown checkpoint
   */
  record Observed(
      Map<String, UnloggedRowsWatch.Report> primaries, Optional<WalPosition> shutDownAt) {
    static final Observed NOTHING = new Observed(Map.of(), Optional.empty());
  }

  /** Data of one kind, with the word by which {@code upm.io/omit} gives it up. */
  private record Data(String kind, String phrase, String remedy) {}

  /** Records the data of a writable primary, because that is needed when it is gone. */
  Optional<Decision> recordData(ReachableServer primary) {
    Memory next = withDataOf(primary.name()).without(STOPPED_SINCE);
    return next.equals(situation.memory())
        ? Optional.empty()
        : Optional.of(
            new Remember(
                next,
                next.fact(DATA)
                    .map(data -> "only %s has %s".formatted(primary.name(), data))
                    .orElse(primary.name() + " has no data that prevent a switchover")));
  }

  /** Returns why the primary must stay the primary, and what the user can do. */
  Optional<String> switchoverObstacle() {
    Memory memory = withDataOf(situation.primaryName());
    return memory
        .fact(DATA)
        .map(data ->
            "A switchover would lose %s, which only %s has. %s"
                .formatted(data, situation.primaryName(), memory.fact(REMEDY).orElse("")));
  }

  Optional<Decision> delaySwitchover() {
    Memory memory = withDataOf(situation.primaryName());
    return memory
        .fact(DATA)
        .map(data ->
            situation.waitFor(
                "the switchover would no longer lose %s. Clients are served meanwhile"
                    .formatted(data),
                "A switchover to the current primary withdraws the request. "
                    + memory.fact(REMEDY).orElse("")));
  }

  /** Call it when a failover could begin. Returns empty if it should. */
  Optional<Decision> delayFailover() {
    String primary = situation.primaryName();
    Optional<String> data = situation.memory().fact(DATA);
    if (data.isEmpty() || !isCleanShutdown()) {
      return Optional.empty();
    }
    Optional<Instant> since = situation.memory().fact(STOPPED_SINCE).map(Instant::parse);
    if (since.isEmpty()) {
      return Optional.of(
          new Remember(
              situation.memory().with(STOPPED_SINCE, situation.at().toString()),
              "%s was stopped, and a failover would lose %s".formatted(primary, data.get())));
    }
    return Optional.of(since.get().plus(RESTART_TIMEOUT))
        .filter(situation.at()::isBefore)
        .map(deadline ->
            new WaitFor(
                "%s has restarted, because a failover would lose %s".formatted(primary, data.get()),
                deadline,
                "no action is needed while it restarts. The failover begins at the deadline."
                    + " To accept that loss and get a primary now, use upm promote"));
  }

  /** Returns the rows that a promotion loses, also that of the restarted old primary. */
  Optional<String> describeLostRows() {
    return situation.memory().fact(HAS_ROWS).map(_ -> "the rows of unlogged tables");
  }

  /** Returns the memory for a new primary, whose data are recorded once it is writable. */
  static Memory withoutData(Memory memory) {
    return memory.without(DATA, REMEDY, HAS_ROWS, STOPPED_SINCE);
  }

  Optional<TopologyCondition> warning() {
    Optional<String> primary =
        situation
            .first(server -> server.isPrimary() && server.belongs())
            .filter(_ -> situation.members().stream().filter(Participant::belongs).count() > 1)
            .map(ReachableServer::name);
    Memory memory = primary.map(this::withDataOf).orElse(Memory.EMPTY);
    return memory
        .fact(DATA)
        .map(data ->
            ("Only %s has %s. So its switchover and its eviction are refused, and writes pause"
                    + " while it restarts. A failover loses them. %s")
                .formatted(primary.orElseThrow(), data, memory.fact(REMEDY).orElse("")))
        .map(message ->
            new TopologyCondition(TopologyCondition.WARNING, true, "UnreplicatedData", message));
  }

  /** A standby that was disconnected may have stopped at the checkpoint of an earlier shutdown. */
  private boolean isCleanShutdown() {
    return new SlowShutdown(situation).isOverdue()
        || situation
            .observation()
            .unreplicated()
            .shutDownAt()
            .filter(end ->
                !situation.any(server ->
                    situation.isSameCluster(server)
                        && WalPosition.ORDER.compare(server.wal(), end) > 0))
            .isPresent();
  }

  /** The recorded facts stay unless both the server and its agent say that it is the primary. */
  private Memory withDataOf(String primary) {
    UnloggedRowsWatch.Report report =
        situation.observation().unreplicated().primaries().get(primary);
    Optional<ReachableServer> server = situation.known(primary).filter(ReachableServer::isPrimary);
    if (report == null || server.isEmpty()) {
      return situation.memory();
    }
    Memory memory = situation.memory().without(DATA, REMEDY, HAS_ROWS);
    if (report.hasRows()) {
      memory = memory.with(HAS_ROWS, "true");
    }
    List<Data> guarded =
        findData(server.get(), report)
            .filter(data -> !report.omitted().contains(data.kind()))
            .toList();
    if (guarded.isEmpty()) {
      return memory;
    }
    return memory
        .with(DATA, join(guarded, Data::phrase, " and "))
        .with(
            REMEDY,
            "%s To give them up, run: %s"
                .formatted(
                    join(guarded, Data::remedy, " "),
                    report.commandToOmit(join(guarded, Data::kind, ","))));
  }

  private static Stream<Data> findData(ReachableServer primary, UnloggedRowsWatch.Report report) {
    var found = new ArrayList<Data>();
    if (report.hasRows()) {
      found.add(
          new Data(
              OmittedRows.Kind.UNLOGGED.word(),
              "the rows of unlogged tables",
              "Run ALTER TABLE … SET LOGGED or TRUNCATE for these tables."));
    }
    if (primary.state().logicalSlots().stream().anyMatch(slot -> !slot.failsOver())) {
      found.add(
          new Data(
              SavedSlots.OMIT_KIND,
              "the logical slots without failover",
              "Drop these slots, or create them with failover on PostgreSQL 17 or later."));
    }
    return found.stream();
  }

  private static String join(List<Data> data, Function<Data, String> part, String separator) {
    return data.stream().map(part).collect(Collectors.joining(separator));
  }
}
