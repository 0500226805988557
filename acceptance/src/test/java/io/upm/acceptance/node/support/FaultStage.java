package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The fixture for a {@link StagedFault}: a replicated set, clients that record their acknowledged
 * writes, and the means to inject faults.
 */
final class FaultStage implements AutoCloseable {
  private static final String SET = "fail";

  /** How long the client waits for an answer before it tries another connection. */
  private static final int PATIENCE_MILLIS = 1000;

  private final Cluster cluster =
      Cluster.inNamespace(System.getProperty("upm.failover.namespace", "acceptance-fail"));
  private final Replicated engine;
  private final int units;
  private final FaultBackups backups = new FaultBackups();
  private final ReplicatedSet set;
  private final PodFaults pods;
  private final NodeFaults nodes = NodeFaults.ofClusterUnderTest();
  private final RuntimePods runtimes;
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<AutoCloseable> load = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();
  private final List<String> complaints = new ArrayList<>();
  private SmallVolumes volumes;
  private NumberedWriter writer;
  private DirectClients direct;
  private long epochBeforeFault;
  private Instant since = Instant.now();

  FaultStage(Replicated engine) {
    this.engine = engine;
    this.units = Integer.getInteger("upm.failover.units", engine.units());
    this.set = new ReplicatedSet(cluster, SET, engine);
    this.pods = new PodFaults(engine.server());
    try {
      runtimes = RuntimePods.ofClusterUnderTest(cluster);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The configuration of the set that a fault requires. */
  enum Setup {
    DEFAULT,
    /** The parameters of {@link PostgresLoad}. */
    POSTGRES_LOAD,
    /** Volumes that can be filled. */
    SMALL_VOLUMES
  }

  /** Creates the set, and starts the clients that write to it. */
  void start(Setup setup) {
    String manifest =
        engine
            .manifest(SET, units)
            .replace("\nspec:\n", "\nspec:\n  podAntiAffinityPreset: soft\n");
    if (setup == Setup.POSTGRES_LOAD) {
      manifest =
          manifest.replace("\nspec:\n", "\nspec:\n  parameters: " + PostgresLoad.PARAMETERS + "\n");
    }
    if (setup == Setup.SMALL_VOLUMES) {
      volumes = new SmallVolumes(cluster, nodes, units);
      open.add(volumes);
      manifest =
          manifest.replace(
              "size: 2Gi}", "size: 2Gi, storageClassName: " + SmallVolumes.STORAGE_CLASS + "}");
    }
    cluster.apply(backups.addTo(cluster, manifest));
    cluster.awaitReady(SET, units);
    backups.awaitFirst(cluster, SET);
    writer = NumberedWriter.start(set.ledger(), PATIENCE_MILLIS);
    open.add(writer);
    direct = DirectClients.start(set, units, writer);
    open.add(direct);
    awaitRecovery();
  }

  Cluster cluster() {
    return cluster;
  }

  Replicated engine() {
    return engine;
  }

  ReplicatedSet set() {
    return set;
  }

  PodFaults pods() {
    return pods;
  }

  NodeFaults nodes() {
    return nodes;
  }

  RuntimePods runtimes() {
    return runtimes;
  }

  /** Returns the small volumes, which exist only with {@link Setup#SMALL_VOLUMES}. */
  SmallVolumes volumes() {
    return Objects.requireNonNull(volumes, "small volumes");
  }

  /**
   * Injects a fault and waits for the recovery. If the round loses a row or has a second writer,
   * this method returns an outcome even when a wait times out, so that the benchmark counts both.
   * The caller records the outcome and then calls {@link FaultOutcome#assertDataSafe}.
   */
  FaultOutcome play(StagedFault fault, int round) throws IOException, SQLException {
    remarks.clear();
    complaints.clear();
    fault.prepare(this);
    long first = writer.take();
    Duration gap = null;
    Set<Long> lost = Set.of();
    var contradictions = new ArrayList<String>();
    Map<String, Long> phases = Map.of();
    try {
      awaitRows(20);
      epochBeforeFault = epoch();
      String previous = set.source();
      countFromNow();
      try {
        fault.happen(this, round);
        gap = writer.longestPause();
      } finally {
        heal();
      }
      awaitRecovery();
      remark("source %s, then %s".formatted(previous, set.source()));

      Set<Long> acknowledged = acknowledgedAfter(first);
      Ledger source = set.ledger(set.source());
      lost = NumberedWriter.missing(source, acknowledged);
      remarkOnUnsafeRows(source, writer.unsafeAfter(first));
      if (lost.isEmpty()) {
        set.awaitRowsOnCopies(acknowledged);
      }
      phases = phases(epochBeforeFault);
      contradictions.addAll(direct.contradictions());
    } catch (IOException | SQLException | RuntimeException | AssertionError failure) {
      if (lost.isEmpty()) {
        lost = findLostRowsAfterFailure(first, failure);
      }
      contradictions.addAll(direct.contradictions());
      if (lost.isEmpty() && contradictions.isEmpty()) {
        throw failure;
      }
      complaints.add("The round did not finish: " + failure);
    }
    if (gap == null) {
      // Writes may never have resumed, so the time since the fault is the upper bound.
      gap = Duration.between(since, Instant.now());
    }
    expect(lost.isEmpty(), "no acknowledged row is lost; %s are".formatted(lost));
    expect(contradictions.isEmpty(), "one server takes writes; " + contradictions);
    expect(gap.compareTo(fault.most()) < 0, "writes stop for less than " + fault.most());
    return new FaultOutcome(
        fault,
        round,
        gap,
        lost.size(),
        contradictions.size(),
        phases,
        List.copyOf(remarks),
        List.copyOf(complaints));
  }

  private Set<Long> acknowledgedAfter(long row) {
    var acknowledged = new HashSet<>(writer.acknowledgedAfter(row));
    acknowledged.addAll(direct.acknowledgedAfter(row));
    return acknowledged;
  }

  private void remarkOnUnsafeRows(Ledger source, Set<Long> unsafe) throws IOException {
    if (!unsafe.isEmpty()) {
      remark(
          "%d of %d rows without a promise are lost"
              .formatted(NumberedWriter.missing(source, unsafe).size(), unsafe.size()));
    }
  }

  /** Returns the acknowledged rows that the primary lacks, or none if it is unreachable. */
  private Set<Long> findLostRowsAfterFailure(long first, Throwable failure) {
    try {
      Set<Long> acknowledged = acknowledgedAfter(first);
      return NumberedWriter.missing(set.ledger(set.source()), acknowledged);
    } catch (IOException | RuntimeException | AssertionError unreachable) {
      failure.addSuppressed(unreachable);
      return Set.of();
    }
  }

  /** Whether the set and the runtimes are ready for the next fault. False if that is unknown. */
  boolean isSound() {
    try {
      return direct != null
          && isReady()
          && !isUnderWay()
          && runtimes.areReady()
          && cluster.leader().isPresent();
    } catch (KubernetesClientException | NoSuchElementException e) {
      return false;
    }
  }

  boolean isReady() {
    return cluster.isReady(SET, units)
        && Cluster.observed(topology())
        && Boolean.TRUE.equals(Cluster.at(topology(), "status", "ready"));
  }

  boolean tellsOfFullVolume(String unit) {
    return "Full"
        .equals(
            Cluster.condition(cluster.find("Unit", unit).orElseThrow(), "VolumesSized", "reason"));
  }

  Pod source() {
    return cluster.pod(set.source()).orElseThrow();
  }

  /** Returns the Pod of the first replica. */
  Pod replica() {
    return cluster.pod(replicaNames().getFirst()).orElseThrow();
  }

  List<String> replicaNames() {
    String source = set.source();
    return IntStream.range(0, units)
        .mapToObj(set::unitName)
        .filter(unit -> !unit.equals(source))
        .toList();
  }

  long epoch() {
    return ((Number) Cluster.at(topology(), "status", "epoch")).longValue();
  }

  /** Switches over if needed, so that the source is on the leading runtime's node, or is not. */
  void placeSource(boolean withLeader) {
    String leader = cluster.nodeOfTheLeader();
    if (source().getSpec().getNodeName().equals(leader) == withLeader) {
      return;
    }
    String wanted =
        IntStream.range(0, units)
            .mapToObj(set::unitName)
            .filter(unit -> cluster.nodeOf(unit).equals(leader) == withLeader)
            .findFirst()
            .orElseThrow(() -> new AssertionError("all units or none run on node " + leader));
    prefer(wanted);
    cluster.await("another source", () -> set.source().equals(wanted));
    awaitRecovery();
  }

  /**
   * Requests a switchover to the unit. Right after a failover the spec still names the old source,
   * so this first waits until the spec names another unit.
   */
  void prefer(String unit) {
    cluster.await(
        "the spec doesn't name " + unit,
        () -> !unit.equals(Cluster.at(topology(), "spec", engine.sourceField(), "name")));
    set.prefer(unit);
  }

  /** Waits until writes are no longer acknowledged. */
  void awaitStandstill() {
    cluster.await("a pause", () -> writer.pausesFor(Duration.ofMillis(300)));
  }

  /** Waits until writes have paused and then resumed. */
  void awaitPause() {
    awaitStandstill();
    awaitRows(20);
  }

  /** A fast failover is over before a pause can be observed. */
  void awaitPauseOrFailover() {
    cluster.await(
        "a pause or a failover",
        () -> writer.pausesFor(Duration.ofMillis(300)) || epoch() > epochBeforeFault);
    awaitRows(20);
  }

  void awaitRows(int more) {
    int before = writer.acknowledgedSoFar();
    cluster.await(more + " more rows", () -> writer.acknowledgedSoFar() >= before + more);
  }

  /** Waits until the status gives these words as the reason why the failover is blocked. */
  void awaitWaitingFor(String words) {
    cluster.await(
        "the topology waits: " + words,
        () ->
            String.valueOf(Cluster.at(topology(), "status", "waitingFor", "predicate"))
                .contains(words));
  }

  void awaitNothingUnderWay() {
    cluster.await("nothing under way", () -> !isUnderWay());
  }

  /** Whether the condition becomes true within the given time. */
  boolean isSoon(Duration time, BooleanSupplier condition) {
    try {
      Awaitility.await()
          .atMost(time)
          .pollInterval(Duration.ofMillis(250))
          .until(condition::getAsBoolean);
      return true;
    } catch (ConditionTimeoutException e) {
      return false;
    }
  }

  /**
   * Restarts the measurement of the write gap, for example when writes can't resume until the test
   * has undone a fault.
   */
  void countFromNow() {
    writer.countFromNow();
    since = Instant.now();
  }

  /** Disconnects a client of the round's load once the pause has been measured. */
  void afterFault(AutoCloseable disconnect) {
    load.add(disconnect);
  }

  /** Adds a note to the round's report. */
  void remark(String text) {
    remarks.add(text);
  }

  /** Records a failed expectation without ending the round. */
  void expect(boolean so, String what) {
    if (!so) {
      complaints.add("expected: " + what);
    }
  }

  @Override
  public void close() throws Exception {
    heal();
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
    try (backups) {
      cluster.close();
    }
  }

  private void heal() {
    pods.heal();
    nodes.heal();
    if (volumes != null) {
      volumes.free();
    }
    while (!load.isEmpty()) {
      try {
        load.removeLast().close();
      } catch (Exception e) {
        remark("a client of the load did not disconnect: " + e);
      }
    }
  }

  private void awaitRecovery() {
    cluster.await("set and runtimes are well", this::isSound);
  }

  private GenericKubernetesResource topology() {
    return cluster.find(engine.kind(), SET).orElseThrow();
  }

  private boolean isUnderWay() {
    return Cluster.at(topology(), "status", "intent") != null;
  }

  /**
   * Returns the milliseconds of each phase in the FailoverRecords after this epoch. The added phase
   * "notice" is the time from the fault to the start of the first record.
   */
  private Map<String, Long> phases(long epoch) {
    var phases = new LinkedHashMap<String, Long>();
    cluster.list("FailoverRecord").stream()
        .filter(record -> number(record, "epoch") > epoch)
        .sorted(Comparator.comparingLong(record -> number(record, "epoch")))
        .forEach(record -> {
          Instant began = Instant.parse((String) Cluster.at(record, "spec", "began"));
          phases.putIfAbsent("notice", Math.max(0, Duration.between(since, began).toMillis()));
          if (Cluster.at(record, "spec", "phases") instanceof List<?> told) {
            for (Object phase : told) {
              var fields = (Map<?, ?>) phase;
              phases.merge(
                  String.valueOf(fields.get("name")),
                  ((Number) fields.get("millis")).longValue(),
                  Long::sum);
            }
          }
        });
    return phases;
  }

  private static long number(GenericKubernetesResource record, String field) {
    return Cluster.at(record, "spec", field) instanceof Number number ? number.longValue() : 0;
  }
}
