package io.upm.acceptance.standby;

import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbySettings;
import io.upm.runtime.topology.standby.StandbyMemory;
import io.upm.runtime.topology.standby.StandbyNode;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A UnitSet in a cluster of its own, with what its user has asked of it. */
final class ModelSet {
  static final String NAMESPACE = "shop";
  static final String NAME = "db";
  private static final Duration CLIENTS_PAUSE = Duration.ofSeconds(40);

  final ModelWorld world;
  final String id;
  String prefix;
  final ModelCluster cluster;
  final List<ModelUnit> units;
  final ModelRuntime runtime = new ModelRuntime(this);
  final Instant created;

  /** Each version of {@code spec.standbyOf}, the current one last. */
  final List<Revision> revisions = new ArrayList<>();

  /**
   * Names the database whose primary the set is, or was last. A takeover inherits the name from the
   * data, and an independent copy gets a new one.
   */
  String database;

  /** The last commit that it has acknowledged, or with which it took over. */
  Optional<ModelCommit> lastCommit = Optional.empty();

  Promotion lastTakeover = Promotion.NONE;
  Instant roleSince;
  Instant clientsStopped = Instant.EPOCH;
  boolean wasForced;

  boolean needsBackup = true;
  boolean isDeleted;

  record Revision(Instant since, Optional<StandbySettings> spec) {}

  ModelSet(ModelWorld world, String id, String prefix, int size, Optional<StandbySettings> spec) {
    this.world = world;
    this.id = id;
    this.database = id;
    this.prefix = prefix;
    this.created = world.time.now();
    this.roleSince = created;
    this.cluster = new ModelCluster(world.time);
    this.units =
        IntStream.range(0, size).mapToObj(ordinal -> new ModelUnit(this, ordinal)).toList();
    revisions.add(new Revision(created, spec));
  }

  String folder() {
    return "s3://bucket/" + prefix + "/" + NAMESPACE + "/" + NAME + "/";
  }

  Optional<StandbySettings> asSource() {
    return Optional.of(StandbySettings.throughBucket(folder()));
  }

  Optional<StandbySettings> spec() {
    return revisions.getLast().spec();
  }

  void apply(Optional<StandbySettings> spec) {
    if (!spec.equals(spec())) {
      revisions.add(new Revision(world.time.now(), spec));
      world.time.note("%s has %s", this, spec.map(ModelSet::describe).orElse("no standbyOf"));
    }
  }

  private static String describe(StandbySettings spec) {
    return "standbyOf "
        + spec.source()
        + (spec.delay().isZero() ? "" : ", delay " + spec.delay())
        + spec.until()
            .map(time ->
                time.equals(StandbySettings.HOLD)
                    ? ", hold"
                    : ", until " + VirtualTime.format(time))
            .orElse("")
        + spec.detach().map(detach -> ", detach " + detach).orElse("");
  }

  /** Returns the specs that were in force at or after a time. */
  Stream<Optional<StandbySettings>> specsSince(Instant time) {
    long earlier = revisions.stream().filter(one -> one.since().isBefore(time)).count();
    return revisions.stream().skip(Math.max(0, earlier - 1)).map(Revision::spec);
  }

  void setDetach(String source, boolean detach) {
    StandbySettings kept = spec().filter(_ -> detach).orElse(StandbySettings.throughBucket(source));
    apply(
        Optional.of(
            new StandbySettings(
                source, kept.address(), kept.delay(), kept.until(), Optional.of(detach))));
  }

  /** Does what {@code upm promote --accept-data-loss} does. */
  void force() {
    runtime.polled.stream()
        .map(StandbyNode::epoch)
        .max(Comparator.naturalOrder())
        .filter(_ -> isStandby() && !isDeleted)
        .ifPresent(epoch -> {
          runtime.forcedEpoch = Optional.of(epoch);
          wasForced = true;
          apply(Optional.empty());
        });
  }

  void delete() {
    isDeleted = true;
    units.forEach(unit -> unit.crash(Duration.ZERO));
  }

  Instance instanceOf(ModelUnit unit) {
    var settings = new HashMap<>(StandbyCodec.encodeSetId(id));
    settings.put(ModelEngine.DESTINATION, "s3://bucket/" + prefix + "/");
    spec().map(StandbyCodec::encodeSettings).ifPresent(settings::putAll);
    return new Instance(
        new Instance.Identity(NAMESPACE, NAME, unit.name(), unit.ordinal, unit.name()),
        ModelEngine.VERSION,
        "",
        Limits.NONE,
        new Layout(unit.volume, unit.volume, unit.volume, Map.of()),
        settings,
        Map.of(),
        List.of());
  }

  void reconcile() {
    if (!isDeleted) {
      runtime.reconcile();
    }
  }

  void onDecision(StandbyMemory before) {
    if (before.isStandby() && !isStandby()) {
      ModelUnit primary = unit(runtime.state.memory().source().orElseThrow());
      lastTakeover =
          runtime.polled.stream()
              .filter(node -> node.name().equals(primary.name()))
              .findFirst()
              .orElseThrow()
              .reply()
              .promotion();
      lastCommit = primary.data;
      needsBackup = true;
      world.checks.onTakeover(primary);
    } else if (isStandby() && before.memory().source().isPresent()) {
      world.checks.onStepDown(this);
    } else if (before.isDemoting()) {
      world.time.count("aborted switchover");
    }
    roleSince =
        before.isStandby() == isStandby() || before.memory().equals(Memory.EMPTY)
            ? roleSince
            : world.time.now();
  }

  void write() {
    writer()
        .filter(_ -> !world.time.isWithin(CLIENTS_PAUSE, clientsStopped))
        .ifPresent(primary -> {
          Optional<ModelCommit> before = primary.data;
          lastCommit = Optional.of(world.commit(before.orElseThrow(), this));
          units.stream()
              .filter(unit -> unit.health().isPresent() && unit.data.equals(before))
              .forEach(unit -> unit.data = lastCommit);
        });
  }

  Optional<ModelUnit> writer() {
    return units.stream().filter(unit -> unit.isWritable).findFirst();
  }

  ModelUnit unit(String name) {
    return units.stream().filter(unit -> unit.name().equals(name)).findFirst().orElseThrow();
  }

  boolean isWritable() {
    return writer().isPresent();
  }

  boolean isStandby() {
    return runtime.state.isStandby();
  }

  boolean reports(String reason) {
    return runtime.reason().equals(reason);
  }

  boolean names(ModelSet source) {
    return spec().filter(spec -> spec.source().equals(source.folder())).isPresent();
  }

  boolean sharesFolderWith(ModelSet other) {
    return prefix.equals(other.prefix) && !id.equals(other.id);
  }

  @Override
  public String toString() {
    return id;
  }
}
