package io.upm.hub.engines.set;

import io.upm.api.UnitSet;
import io.upm.hub.api.ListFilter;
import io.upm.hub.fleet.FleetCluster;
import io.upm.hub.fleet.UserCluster;
import io.upm.link.FeedItem;
import io.upm.link.gateway.ObjectFacts;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The schema UnitSetRow of the API. Times are kept as Kubernetes writes them, which sorts
 * correctly.
 */
public record UnitSetRow(
    String cluster,
    String project,
    String name,
    String engine,
    String version,
    String mode,
    SetHealth health,
    String state,
    String message,
    @Nullable String since,
    int units,
    int readyUnits,
    @Nullable String primary,
    @Nullable String storageSize,
    @Nullable String memory,
    @Nullable String lastBackup,
    boolean backupScheduled,
    boolean cloned,
    String created,
    boolean stale) {

  public static UnitSetRow of(
      FleetCluster cluster, String key, FeedItem.SetSummary set, Instant now) {
    int slash = key.indexOf('/');
    SetHealth health = SetHealth.of(set, now);
    FeedItem.Related related = set.related();
    boolean warns = health == SetHealth.WARNING;
    return new UnitSetRow(
        cluster.name(),
        key.substring(0, slash),
        key.substring(slash + 1),
        set.engine(),
        set.version(),
        set.mode(),
        health,
        set.state(),
        warns ? related.warning() : set.message(),
        orNull(warns ? related.warningSince() : set.since()),
        set.units(),
        set.readyUnits(),
        orNull(set.primary()),
        orNull(set.storageSize()),
        orNull(set.memory()),
        orNull(related.lastBackup()),
        related.backupScheduled(),
        set.cloned(),
        set.created(),
        !cluster.isReachable());
  }

  /** Returns the row of a set that was just read, which may be newer than the cluster's feed. */
  public static UnitSetRow of(FleetCluster cluster, UnitSet set) {
    String key = set.getMetadata().getNamespace() + "/" + set.getMetadata().getName();
    FeedItem.Related related =
        Optional.ofNullable(cluster.sets().get(key))
            .map(FeedItem.SetSummary::related)
            .orElse(FeedItem.Related.NONE);
    return of(cluster, key, ObjectFacts.set(UserCluster.toJson(set)).with(related), Instant.now());
  }

  /** Returns a copy for a planned change that its own status can't tell from a fault. */
  public UnitSetRow changing(String what) {
    return new UnitSetRow(
        cluster,
        project,
        name,
        engine,
        version,
        mode,
        SetHealth.CHANGING,
        state,
        what,
        since,
        units,
        readyUnits,
        primary,
        storageSize,
        memory,
        lastBackup,
        backupScheduled,
        cloned,
        created,
        stale);
  }

  public boolean matches(ListFilter filter) {
    return filter.allows("cluster", cluster)
        && filter.allows("project", project)
        && filter.allows("engine", engine)
        && filter.allows("health", health.text())
        && filter.isFoundIn(name, project, engine, version);
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
