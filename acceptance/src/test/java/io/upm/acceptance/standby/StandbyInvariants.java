package io.upm.acceptance.standby;

import io.upm.plugin.kit.standby.Upstream;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.store.BackupManifest;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What must hold at every moment of a history. The checks compare what the servers do with what the
 * users have asked for. Each message starts with the name of its invariant.
 */
final class StandbyInvariants {
  static final String ONE_WRITER = "One writer";
  static final String ONLY_ON_REQUEST = "Takeover only on request";
  static final String ONLY_FROM_SOURCE = "Data only from the source";

  /** A round that began before a change of the spec has ended by then, also with a slow bucket. */
  private static final Duration ROUND = Duration.ofSeconds(40);

  private static final Duration OWNER_CHANGE = Duration.ofMinutes(2);

  private final ModelWorld world;
  private final Map<String, ModelSet> archivers = new HashMap<>();
  private final Map<String, ModelCommit> handedOver = new HashMap<>();
  private final Set<String> foldersWithExpiredClaims = new HashSet<>();

  StandbyInvariants(ModelWorld world) {
    this.world = world;
  }

  void checkWriters() {
    List<ModelSet> writers = world.sets().stream().filter(ModelSet::isWritable).toList();
    for (ModelSet one : writers) {
      for (ModelSet other : writers.subList(0, writers.indexOf(one))) {
        if (one.database.equals(other.database)) {
          limitThatAllows(one, other)
              .ifPresentOrElse(
                  limit -> world.time.count("two writers: " + limit),
                  () -> world.time.fail("%s: %s and %s accept writes.", ONE_WRITER, other, one));
        }
      }
    }
  }

  /**
   * Returns the limit in docs/operate/standby-disaster.md under which both sets may be writable.
   */
  private Optional<String> limitThatAllows(ModelSet one, ModelSet other) {
    if (!wasAnySetForced() && world.deletedSets().isEmpty()) {
      return Optional.empty();
    }
    if (Stream.of(one, other).anyMatch(set -> set.cluster.hadBucketFaultWithin(ROUND))) {
      return Optional.of("the marker is late");
    }
    if (Stream.of(one, other).anyMatch(set -> foldersWithExpiredClaims.contains(set.prefix))) {
      return Optional.of("the marker has expired");
    }
    return Optional.empty();
  }

  void onTakeover(ModelUnit primary) {
    ModelSet set = primary.set;
    ModelCommit data = primary.data.orElseThrow();
    world.time.count("takeover " + set.lastTakeover);
    boolean hasAsked =
        switch (set.lastTakeover) {
          case DETACHING ->
              recentSpecs(set).flatMap(Optional::stream).anyMatch(StandbySettings::detaches);
          case PLANNED -> set.specsSince(set.roleSince).anyMatch(Optional::isEmpty);
          default -> set.wasForced;
        };
    if (!hasAsked) {
      world.time.fail("%s: %s took over as %s.", ONLY_ON_REQUEST, set, set.lastTakeover);
    }
    if (set.lastTakeover == Promotion.PLANNED) {
      Optional.ofNullable(handedOver.get(set.folder()))
          .filter(last -> !data.contains(last))
          .ifPresent(last -> world.time.fail("No loss in a switchover: %s lacks %s.", set, last));
    }
    if (set.lastTakeover == Promotion.DETACHING) {
      set.database = set + " detached at " + world.time.now();
    } else if (set.lastTakeover != Promotion.RESUMING) {
      set.database = data.database;
    }
  }

  /** A primary loses its role only by its own spec or a forced promotion, and never by a drill. */
  void onStepDown(ModelSet set) {
    Optional<PrimaryClaim> handover = set.runtime.state.handover();
    handover.ifPresent(claim -> handedOver.put(claim.primary(), set.lastCommit.orElseThrow()));
    boolean hasAsked =
        recentSpecs(set).flatMap(Optional::stream).anyMatch(spec -> !spec.detaches());
    // A copy is fenced with its original, because it has the same folder.
    boolean isCopy =
        allSets().anyMatch(one -> one.sharesFolderWith(set) && !one.created.isAfter(set.created));
    if (!hasAsked && !isCopy && !wasAnySetForced()) {
      world.time.fail("Others are left alone: %s has lost the primary role.", set);
    }
  }

  void onWritable(ModelUnit unit) {
    world.time.note("%s becomes writable at %s", unit, unit.data.orElseThrow());
    if (unit.isFenced) {
      world.time.fail("A fence holds: %s is writable again.", unit);
    }
    checkWriters();
  }

  void onApply(ModelUnit unit, Upstream source, ModelCommit commit) {
    checkSource(unit, source, commit);
    boolean isPastTarget =
        unit.set
            .specsSince(world.time.now().minus(ROUND))
            .allMatch(spec ->
                spec.flatMap(StandbySettings::until).filter(commit.time::isAfter).isPresent());
    if (isPastTarget && source.finalPosition().isEmpty()) {
      world.time.fail("Hold and until: %s applied %s.", unit, commit);
    }
  }

  void onSeed(ModelUnit unit, Upstream source, ModelCommit backup) {
    world.time.note("%s is seeded with %s", unit, backup);
    world.time.count(unit.data.isPresent() ? "reseed" : "seed");
    checkSource(unit, source, backup);
  }

  /** A standby whose spec.standbyOf is removed goes on following, until it takes over. */
  private void checkSource(ModelUnit unit, Upstream source, ModelCommit commit) {
    String folder = source.folder().toString();
    ModelSet set = unit.set;
    boolean isNamed =
        (set.isStandby() ? recentSpecs(set) : set.specsSince(Instant.EPOCH))
                .flatMap(Optional::stream)
                .anyMatch(spec -> spec.source().equals(folder))
            || set.runtime.state.handover().filter(claim -> claim.names(folder)).isPresent();
    if (!isNamed) {
      world.time.fail("%s: %s got %s from %s.", ONLY_FROM_SOURCE, unit, commit, folder);
    }
  }

  void onUpload(ModelUnit unit, String key, BackupManifest manifest) {
    ModelSet set = unit.set;
    boolean isOwnFolder = key.startsWith(set.prefix + "/");
    StandbyCodec.decodeClaim(manifest.position())
        .ifPresent(claim -> {
          world.time.note("%s writes %s for %s", unit, key, claim.setId().orElse(claim.primary()));
          if (!isOwnFolder
              && !claim.isHandover()
              && allSets().noneMatch(one -> one.prefix.equals(set.prefix) && one.wasForced)) {
            world.time.fail("Others are left alone: %s wrote the claim %s.", unit, key);
          }
        });
    if (ModelEngine.headOf(manifest, world).isPresent()) {
      ModelSet previous = archivers.put(set.prefix, set);
      if (previous != null
          && previous.sharesFolderWith(set)
          && previous.isWritable()
          && !mayChangeOwner(previous, set)
          && !mayChangeOwner(set, previous)) {
        world.time.fail(
            "One writer of an archive: %s and %s write to %s.", previous, set, set.folder());
      }
    }
  }

  /**
   * Whether a limit in docs/operate/backup-folder.md applies: the owner was just promoted, or was
   * silent while the other set waited for its answer.
   */
  private boolean mayChangeOwner(ModelSet owner, ModelSet other) {
    boolean wasPromoted =
        !EnumSet.of(Promotion.NONE, Promotion.DETACHING).contains(owner.lastTakeover)
            && world.time.isWithin(OWNER_CHANGE, owner.roleSince);
    boolean wasSilent =
        owner.cluster.hadBucketFaultWithin(OWNER_CHANGE)
            || owner.units.stream()
                .anyMatch(unit -> world.time.isWithin(OWNER_CHANGE, unit.downUntil));
    return wasPromoted
        || (wasSilent
            && !world.time.isWithin(OWNER_CHANGE, other.created)
            && other.created.isAfter(owner.created));
  }

  void onExpiry(List<String> keys) {
    keys.stream()
        .filter(key -> key.contains("/claims/") && !key.contains("-own-"))
        .forEach(key -> {
          world.time.note("%s expires", key);
          foldersWithExpiredClaims.add(key.substring(0, key.indexOf('/')));
        });
  }

  private static Stream<Optional<StandbySettings>> recentSpecs(ModelSet set) {
    return set.specsSince(set.roleSince.minus(ROUND));
  }

  private boolean wasAnySetForced() {
    return allSets().anyMatch(set -> set.wasForced);
  }

  private Stream<ModelSet> allSets() {
    return Stream.concat(world.sets().stream(), world.deletedSets().stream());
  }
}
