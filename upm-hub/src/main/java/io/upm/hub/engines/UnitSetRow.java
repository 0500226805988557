package io.upm.hub.engines;

import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.hub.api.ListFilter;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.FleetCluster;
import io.upm.link.FeedItem;
import io.upm.view.Fields;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The schema UnitSetRow of the API. Times are kept as Kubernetes writes them, which sorts
 * correctly.
 */
record UnitSetRow(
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
    String created,
    boolean stale) {
  private static final Comparator<UnitSetRow> BY_IDENTITY =
      Comparator.comparing(UnitSetRow::name)
          .thenComparing(UnitSetRow::project)
          .thenComparing(UnitSetRow::cluster);
  private static final Pattern DIGITS = Pattern.compile("\\d{1,9}");

  private static final Map<String, Function<UnitSetRow, String>> SORT_KEYS =
      new TreeMap<>(
          Map.of(
              "name",
              UnitSetRow::name,
              "project",
              UnitSetRow::project,
              "cluster",
              UnitSetRow::cluster,
              "engine",
              UnitSetRow::engine,
              "version",
              row ->
                  DIGITS
                      .matcher(row.version)
                      .replaceAll(number -> padded(Long.parseLong(number.group()))),
              "health",
              row -> padded(row.health.ordinal()),
              "units",
              row -> padded(row.units),
              "storageSize",
              row -> padded(row.storageBytes()),
              "lastBackup",
              row -> Fields.text(row.lastBackup),
              "created",
              UnitSetRow::created));

  static UnitSetRow of(FleetCluster cluster, String key, FeedItem.SetSummary set, Instant now) {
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
        set.created(),
        !cluster.isReachable());
  }

  /**
   * @param order a key, with the prefix {@code -} for the reverse order
   */
  static List<UnitSetRow> sorted(List<UnitSetRow> rows, String order) {
    record Keyed(String key, UnitSetRow row) {}
    Function<UnitSetRow, String> key =
        Objects.requireNonNull(
            SORT_KEYS.get(
                RequestFields.parseChoice(
                    "sort", order.replaceFirst("^[-+]", ""), List.copyOf(SORT_KEYS.keySet()))));
    Comparator<Keyed> ascending = Comparator.comparing(Keyed::key);
    return rows.stream()
        .map(row -> new Keyed(key.apply(row), row))
        .sorted(
            (order.startsWith("-") ? ascending.reversed() : ascending)
                .thenComparing(Keyed::row, BY_IDENTITY))
        .map(Keyed::row)
        .toList();
  }

  /** Returns a copy for a planned change that its own status can't tell from a fault. */
  UnitSetRow changing(String what) {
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
        created,
        stale);
  }

  boolean matches(ListFilter filter) {
    return filter.allows("cluster", cluster)
        && filter.allows("project", project)
        && filter.allows("engine", engine)
        && filter.allows("health", health.text())
        && filter.isFoundIn(name, project, engine, version);
  }

  private long storageBytes() {
    try {
      return storageSize == null ? 0 : new Quantity(storageSize).getNumericalAmount().longValue();
    } catch (IllegalArgumentException | ArithmeticException e) {
      return 0;
    }
  }

  private static String padded(long number) {
    String digits = Long.toString(Math.max(0, number));
    return "0".repeat(19 - digits.length()) + digits;
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }
}
