package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.BackupDefaults;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The table of the defaults that depend on a set's age: the runtime's own, and the plugin's {@link
 * RevisedDefault}s. Has no side effects.
 *
 * <p>A set has a default if it is new, if its objects show that it has it already, or if its
 * annotation adopts it. So an upgrade changes only the automatic ones, and removing the annotation
 * reverts only those that are opt-in. {@link SafetyDefaults} decides on those that can lock out a
 * client, and {@link LackingDefaults} reports what a set doesn't have.
 */
public record DefaultsTable(
    UnitSet set, Optional<Engine> engine, List<Unit> units, DefaultsStatus defaults) {
  static final String BACKUP_METHOD = "BackupMethod";
  static final String ZONE_SPREAD = "ZoneSpread";
  static final String CERTIFICATE = "Certificate";
  static final String INTERNAL_PORTS = "InternalPorts";
  static final String PRIVATE_LOGS = "PrivateLogs";

  /** All sets have this one. It is known so that an annotation with it is no mistake. */
  private static final String VERIFY_PEERS = "VerifyPeers";

  static DefaultsTable of(ObservedSet view) {
    return new DefaultsTable(view.set(), view.engines().engine(), view.units(), view.defaults());
  }

  /** Returns the stored set with all its defaults in the fields that it omits. */
  public static UnitSet effectiveSet(
      UnitSet stored, Optional<Engine> engine, List<Unit> units, DefaultsStatus defaults) {
    return new DefaultsTable(SetDefaulting.apply(stored, defaults), engine, units, defaults)
        .withDefaults();
  }

  /**
   * Returns the set with the parameters of its safety defaults, for callers that don't know its
   * Units.
   *
   * @param set the set, with the other defaults in its spec
   */
  public static UnitSet withSafetyParameters(UnitSet set, Engine engine, DefaultsStatus defaults) {
    var table = new DefaultsTable(set, Optional.of(engine), List.of(), defaults);
    var values = new TreeMap<String, String>();
    table
        .applicable()
        .filter(row -> row.kind() == RevisedDefault.Kind.SAFETY && table.gets(row))
        .forEach(row -> values.putAll(row.parameters()));
    return withParameters(set, table.scope().orElseThrow().omittedOf(values));
  }

  boolean hasBackupMethod() {
    return isNewOrAdopts(BACKUP_METHOD) || units.stream().anyMatch(BackupDefaults::isMarked);
  }

  boolean spreadsOverZones() {
    return isNewOrAdopts(ZONE_SPREAD) || units.stream().anyMatch(Placement::spreadsOverZones);
  }

  /** Records the defaults that the set has in the desired Units. */
  public void recordOn(List<Unit> desired) {
    desired.forEach(parameters()::recordOn);
    if (hasBackupMethod()) {
      engine.ifPresent(one -> BackupDefaults.mark(desired, set.getSpec(), one));
    }
  }

  /** An unknown name doesn't halt the set, because its plugin may have been rolled back. */
  public Optional<String> unknownNamesNote() {
    List<String> known =
        Stream.of(
                Stream.of(
                    BACKUP_METHOD,
                    ZONE_SPREAD,
                    VERIFY_PEERS,
                    CERTIFICATE,
                    INTERNAL_PORTS,
                    PRIVATE_LOGS),
                offered().map(RevisedDefault::name),
                defaults.safety().stream())
            .flatMap(names -> names)
            .distinct()
            .toList();
    Set<String> unknown = DefaultsAdoption.requested(set);
    known.forEach(unknown::remove);
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "\"%s\" in the annotation %s is ignored: use any of %s"
                .formatted(
                    String.join(",", unknown),
                    Names.ANNOTATION_ADOPT_DEFAULTS,
                    String.join(", ", known)));
  }

  /** Whether the set is entitled to the default, which its Units may not record yet. */
  boolean gets(RevisedDefault row) {
    return switch (row.kind()) {
      case RECOMMENDED -> isNewOrAdopts(row.name());
      case SAFETY -> defaults.safety().contains(row.name());
      case AUTOMATIC -> true;
      case OPT_IN -> DefaultsAdoption.requested(set).contains(row.name());
    };
  }

  Optional<RevisedDefaultScope> scope() {
    return engine.map(one -> new RevisedDefaultScope(set, one, units));
  }

  /** Returns the plugin's defaults for this set's mode and certificate. */
  Stream<RevisedDefault> applicable() {
    return scope().stream().flatMap(scope -> offered().filter(scope::includes));
  }

  private UnitSet withDefaults() {
    UnitSet result = hasBackupMethod() ? BackupDefaults.applyTo(set, engine) : set;
    RevisedDefaultScope scope = scope().orElse(null);
    if (scope == null) {
      return result;
    }
    List<String> suspended =
        offered()
            .filter(row ->
                !scope.includes(row) || (row.kind() == RevisedDefault.Kind.OPT_IN && !gets(row)))
            .map(RevisedDefault::name)
            .toList();
    var values = new TreeMap<>(parameters().valuesWithout(suspended));
    values.putAll(defaults.accessParameters());
    return withParameters(result, scope.omittedOf(values));
  }

  private static UnitSet withParameters(UnitSet set, SortedMap<String, JsonNode> added) {
    if (added.isEmpty()) {
      return set;
    }
    added.putAll(set.getSpec().parameters());
    return set.copyWith(set.getSpec().toBuilder().parameters(added).build());
  }

  private DefaultParameters parameters() {
    return DefaultParameters.recordedOn(units).with(applicable().filter(this::gets));
  }

  private Stream<RevisedDefault> offered() {
    return engine.stream().flatMap(one -> one.revisedDefaults().stream());
  }

  private boolean isNewOrAdopts(String name) {
    return units.isEmpty() || DefaultsAdoption.requested(set).contains(name);
  }
}
