package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.DefaultsAdoption;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.BackupDefaults;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.validation.ParameterValues;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the defaults that depend on a set's age: the runtime's own, and the plugin's {@link
 * RevisedDefault}s. Has no side effects.
 *
 * <p>A set has a default if it is new, if its objects show that it has it already, or if its
 * annotation adopts it. So an upgrade changes nothing, and neither does removing the annotation.
 */
public record DefaultsTable(UnitSet set, Optional<Engine> engine, List<Unit> units) {
  /** The runtime's own rows. */
  enum RuntimeDefault {
    BACKUP_METHOD(
        "BackupMethod",
        "The set gets the current backup method and log archiving. If its archiving changes, the units restart one at a time. Take a new backup afterwards.",
        BackupDefaults::isMarked),
    ZONE_SPREAD(
        "ZoneSpread",
        "The Pods prefer different zones, from the next rolling restart on.",
        Placement::spreadsOverZones),
    /** The Secret of the set's CA records this one, and not the Units. */
    VERIFY_PEERS(
        "VerifyPeers",
        "Replicas, proxies and UPM verify the servers' certificates, as far as the engine supports that.",
        _ -> false);

    private final String title;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Predicate<Unit> isRecordedOn;

    RuntimeDefault(String title, String description, Predicate<Unit> isRecordedOn) {
      this.title = title;
      this.description = description;
      this.isRecordedOn = isRecordedOn;
    }
  }

  static DefaultsTable of(ObservedSet view) {
    return new DefaultsTable(view.set(), view.engines().engine(), view.units());
  }

  boolean has(RuntimeDefault row) {
    return gets(row.title) || units.stream().anyMatch(row.isRecordedOn);
  }

  /** Returns the set with its defaults in the parameters and backup fields that it omits. */
  public UnitSet effectiveSet() {
    UnitSet result = has(RuntimeDefault.BACKUP_METHOD) ? BackupDefaults.applyTo(set, engine) : set;
    SortedMap<String, JsonNode> added = omittedOf(parameters().values());
    if (added.isEmpty()) {
      return result;
    }
    added.putAll(set.getSpec().parameters());
    return result.copyWith(result.getSpec().toBuilder().parameters(added).build());
  }

  /** Annotates the desired Units with the defaults that the set has. */
  public void recordOn(List<Unit> desired) {
    desired.forEach(parameters()::recordOn);
    if (has(RuntimeDefault.BACKUP_METHOD)) {
      engine.ifPresent(one -> BackupDefaults.mark(desired, set.getSpec(), one));
    }
  }

  /**
   * Lists the defaults whose adoption would change something. One that changes the Units stays
   * listed until they have it, so that a client can wait for that.
   *
   * @param unverified whether the set has a certificate from UPM that nobody verifies
   */
  Optional<DesiredCondition> condition(boolean unverified) {
    if (units.isEmpty()) {
      return Optional.empty();
    }
    var outdated = new TreeMap<String, String>();
    Stream.of(RuntimeDefault.values())
        .filter(row -> units.stream().noneMatch(row.isRecordedOn) && matters(row, unverified))
        .forEach(row -> outdated.put(row.title, row.description));
    DefaultParameters recorded = DefaultParameters.recordedOn(units);
    offered()
        .filter(row ->
            !recorded.has(row) && (gets(row.name()) || !omittedOf(row.parameters()).isEmpty()))
        .forEach(row -> outdated.put(row.name(), describe(row)));
    return outdated.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DesiredCondition.is(
                ConditionTypes.OUTDATED_DEFAULTS,
                String.join(",", outdated.keySet()),
                outdated.entrySet().stream()
                    .map(row -> row.getKey() + ": " + row.getValue())
                    .collect(Collectors.joining("\n"))));
  }

  /** An unknown name doesn't halt the set, because its plugin may have been rolled back. */
  Optional<String> unknownNamesNote() {
    List<String> known =
        Stream.concat(
                Stream.of(RuntimeDefault.values()).map(row -> row.title),
                offered().map(RevisedDefault::name))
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

  private boolean matters(RuntimeDefault row, boolean unverified) {
    return switch (row) {
      case BACKUP_METHOD ->
          engine.flatMap(one -> BackupDefaults.profile(set.getSpec(), one)).isPresent()
              && (has(row) || !BackupDefaults.applyTo(set, engine).getSpec().equals(set.getSpec()));
      case ZONE_SPREAD ->
          !has(row)
              && units.size() > 1
              && units.stream()
                  .anyMatch(unit -> unit.getStatus() != null && unit.getStatus().zone() != null);
      case VERIFY_PEERS -> unverified;
    };
  }

  private String describe(RevisedDefault row) {
    String values =
        omittedOf(row.parameters()).entrySet().stream()
            .map(one ->
                one.getKey()
                    + "="
                    + one.getValue().asText()
                    + (needsRestart(one.getKey()) ? " (after a restart)" : ""))
            .collect(Collectors.joining(", "));
    return values.isEmpty()
        ? row.description()
        : "%s It sets %s.".formatted(row.description(), values);
  }

  private boolean needsRestart(String name) {
    return catalog()
        .flatMap(catalog -> catalog.find(name))
        .filter(one -> one.impact() == Impact.RESTART)
        .isPresent();
  }

  /** Returns the values of the parameters that the engine has, and that the spec doesn't set. */
  private SortedMap<String, JsonNode> omittedOf(Map<String, String> values) {
    var omitted = new TreeMap<String, JsonNode>();
    ParameterCatalog catalog = values.isEmpty() ? null : catalog().orElse(null);
    if (catalog == null) {
      return omitted;
    }
    Set<String> own =
        set.getSpec().parameters().keySet().stream()
            .map(name -> comparableName(catalog, name))
            .collect(Collectors.toSet());
    values.forEach((name, value) -> {
      if (catalog.find(name).isPresent() && !own.contains(comparableName(catalog, name))) {
        omitted.put(name, TextNode.valueOf(value));
      }
    });
    return omitted;
  }

  /** A default beside the user's value in another spelling would make the set invalid. */
  private static String comparableName(ParameterCatalog catalog, String name) {
    return ParameterValues.normalize(catalog.find(name).map(Parameter::name).orElse(name))
        .replace('.', '_');
  }

  private Optional<ParameterCatalog> catalog() {
    return engine.flatMap(one -> one.supportedVersion(set.getSpec()).map(one::parameters));
  }

  private DefaultParameters parameters() {
    return DefaultParameters.recordedOn(units).with(offered().filter(row -> gets(row.name())));
  }

  private Stream<RevisedDefault> offered() {
    return engine.stream().flatMap(one -> one.revisedDefaults().stream());
  }

  private boolean gets(String name) {
    return units.isEmpty() || DefaultsAdoption.requested(set).contains(name);
  }
}
