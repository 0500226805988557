package io.upm.acceptance.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.kit.standby.SourceReport;
import io.upm.plugin.kit.standby.StandbyEngine;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.StandbyProgress.Phase;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An engine whose log is a chain of commits. A folder has the archived logs of each generation, and
 * the newest backup. It applies whatever the kit supplies, if that continues its data, so only the
 * protocol keeps foreign commits out.
 */
record ModelEngine(ModelUnit unit, AgentContext agent) implements StandbyEngine {
  static final EngineVersion VERSION = EngineVersion.parse("1.0");
  static final String DESTINATION = "destination";
  private static final String HEAD = "head";
  private static final String BACKUP = "backup";

  /** Gives all logs' names the same length, so that the newest sorts last. */
  private static final int FIRST_LOG = 1_000_000;

  private static final int COMMITS_PER_ROUND = 10;
  private static final Map<String, String> VARIABLES =
      Stream.of(DESTINATION, "endpoint", "region", "compression", "encryption", "secretMount")
          .collect(Collectors.toMap(name -> name, name -> name));

  Health health() {
    return new Health(true, true, unit.isWritable ? "primary" : "replica", "", Map.of(), Map.of());
  }

  void archiveAndBackUp(Instance instance, FolderGuard guard) {
    upload(instance, currentLog(), guard);
    if (unit.set.needsBackup && unit.isWritable) {
      upload(instance, BACKUP, guard);
      unit.set.needsBackup = false;
    }
  }

  Map<String, String> demote(Instance instance) {
    if (StandbyCodec.decodeSettings(instance.settings()).isEmpty()) {
      throw PluginException.user("The set has no spec.standbyOf.");
    }
    stopWrites();
    String end = data().position();
    flush(instance);
    return StandbyCodec.encodeFinalPosition(end);
  }

  @Override
  public void flush(Instance instance) {
    // The archiver's guard may be locked by a task that sleeps.
    upload(instance, currentLog(), new FolderGuard());
  }

  private String currentLog() {
    return logsOf(data()) + "/" + (FIRST_LOG + data().id);
  }

  private void upload(Instance instance, String name, FolderGuard guard) {
    ModelCommit head = data();
    guard.checkArchiving(archive(instance), agent);
    Place folder = archive(instance).backupLocation();
    String time = agent.clock().instant().toString();
    archive(instance)
        .store(agent)
        .publish(
            folder.below(name).prefix(),
            new BackupManifest(
                BackupManifest.FORMAT,
                engine(),
                VERSION.toString(),
                "physical",
                instance.identity().namespace(),
                instance.identity().set(),
                unit.name(),
                time,
                time,
                Map.of(HEAD, head.position()),
                Encoding.Compression.NONE,
                /* keyId= */ "",
                List.of()));
  }

  @Override
  public StandbyProgress follow(Upstream source) {
    Optional<ModelCommit> archived =
        source.store().flatMap(store -> endOfArchive(store, source.folder()));
    Optional<ModelCommit> reported = reported(source);
    if (reported.filter(head -> head.generation != data().generation).isPresent()) {
      return progress(source, Phase.WAITING, source.foreignData());
    }
    if (reported.filter(data()::hasForkedFrom).isPresent()) {
      return progress(source, Phase.DIVERGED, "");
    }
    if (source.until().filter(Instant.EPOCH::equals).isPresent()) {
      return progress(source, Phase.AT_TARGET, "");
    }
    if (source.until().filter(data().time::isAfter).isPresent()) {
      return progress(source, Phase.PAST_TARGET, "");
    }
    ModelCommit head = archived.filter(one -> one.contains(data())).orElse(data());
    ModelCommit next =
        head.newest(one -> one.depth <= data().depth + COMMITS_PER_ROUND && isDue(one, source));
    if (next.depth > data().depth) {
      unit.set.world.checks.onApply(unit, source, next);
      unit.data = Optional.of(next);
      return progress(source, Phase.APPLYING, "");
    }
    boolean isAtTarget =
        source
            .until()
            .filter(head.newest(one -> one.depth <= data().depth + 1).time::isAfter)
            .isPresent();
    return progress(source, isAtTarget ? Phase.AT_TARGET : Phase.WAITING, "");
  }

  private boolean isDue(ModelCommit commit, Upstream source) {
    return source.until().filter(commit.time::isAfter).isEmpty()
        && (source.delay().isZero()
            || commit.time.plus(source.delay()).isBefore(agent.clock().instant()));
  }

  private StandbyProgress progress(Upstream source, Phase phase, String problem) {
    return new StandbyProgress(
        phase,
        data().position(),
        data().depth,
        reported(source)
            .filter(unit::has)
            .flatMap(_ -> source.report())
            .map(SourceReport::time)
            .orElse(data().time),
        source.finalPosition().map(unit.set.world::commitAt).filter(unit::has).isPresent(),
        problem);
  }

  @Override
  public Optional<Seed> findSeed(Upstream source, ObjectStore store) {
    Optional<Instant> target = source.until().filter(Instant.EPOCH::isBefore);
    return download(store, source.folder(), BACKUP)
        .filter(backup -> reported(source).filter(backup::hasForkedFrom).isEmpty())
        // Each earlier commit stands for an earlier backup.
        .map(backup -> backup.newest(one -> target.filter(one.time::isAfter).isEmpty()))
        .filter(backup -> target.filter(backup.time::isAfter).isEmpty())
        .map(backup ->
            _ -> {
              // The download takes time, so it can fail after the agent has stored its new role.
              var _ = download(store, source.folder(), BACKUP);
              unit.set.world.checks.onSeed(unit, source, backup);
              unit.data = Optional.of(backup);
              return new ActionResult("the unit is seeded", Map.of());
            });
  }

  private Optional<ModelCommit> endOfArchive(ObjectStore store, Place folder) {
    String prefix = folder.below(logsOf(data())).prefix();
    return store.list(prefix).reversed().stream()
        .findFirst()
        .map(key ->
            unit.set.world.commitAt(key.substring(prefix.length() + 1, key.lastIndexOf('/'))));
  }

  private Optional<ModelCommit> download(ObjectStore store, Place folder, String name) {
    return store.manifest(folder.below(name).prefix()).flatMap(one -> headOf(one, unit.set.world));
  }

  /** Returns the last commit of a backup or an archive, and empty for the protocol's records. */
  static Optional<ModelCommit> headOf(BackupManifest manifest, ModelWorld world) {
    return Optional.ofNullable(manifest.position().get(HEAD))
        .filter(_ -> manifest.method().equals("physical"))
        .map(world::commitAt);
  }

  private Optional<ModelCommit> reported(Upstream source) {
    return source.report().map(report -> unit.set.world.commitAt(report.value(HEAD)));
  }

  private static String logsOf(ModelCommit data) {
    return "logs/" + data.generation;
  }

  private ModelCommit data() {
    return unit.data.orElseThrow();
  }

  @Override
  public void fence(Instance instance) {
    unit.isFenced = true;
    stopWrites();
  }

  private void stopWrites() {
    if (unit.isWritable) {
      unit.set.world.time.note("%s becomes read-only at %s", unit, data());
    }
    unit.isWritable = false;
  }

  @Override
  public Map<String, String> describePrimary(Instance instance, Health health) {
    return Map.of(HEAD, data().position());
  }

  @Override
  public boolean isWritable(Health health) {
    return health.role().equals("primary");
  }

  @Override
  public String engine() {
    return "model";
  }

  @Override
  public List<Account> sharedAccounts() {
    return List.of();
  }

  @Override
  public LogArchiveSettings archive(Instance instance) {
    return new LogArchiveSettings(VARIABLES, instance);
  }

  @Override
  public boolean canFollow(Instance instance, EngineVersion source) {
    return true;
  }

  @Override
  public Map<String, String> release(Upstream source) {
    unit.isFenced = false;
    return Map.of();
  }

  @Override
  public void reset() {}
}
