package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.DefaultsAdoption;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.backup.BackupDefaults;
import io.upm.runtime.unit.UnmaskedOutput;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.RevisedDefault.Kind;
import io.upm.spi.engine.SetDefaults;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the defaults whose adoption would change something, in the conditions {@code
 * UnsafeDefaults} and {@code OutdatedDefaults}. Has no side effects.
 *
 * <p>One that changes the Units stays listed until they have it, so that a client can wait for
 * that. An unsafe one also stays listed until the servers have restarted with it.
 */
final class LackingDefaults {
  private final DefaultsTable table;
  private final RevisedDefaultScope scope;
  private final UnitSet set;
  private final List<Unit> units;

  private LackingDefaults(DefaultsTable table, RevisedDefaultScope scope) {
    this.table = table;
    this.scope = scope;
    this.set = table.set();
    this.units = table.units();
  }

  static List<DesiredCondition> conditions(DefaultsTable table) {
    return table.scope().filter(_ -> !table.units().isEmpty()).stream()
        .map(scope -> new LackingDefaults(table, scope))
        .flatMap(lacking ->
            Stream.of(
                condition(ConditionTypes.UNSAFE_DEFAULTS, lacking.unsafe()),
                condition(ConditionTypes.OUTDATED_DEFAULTS, lacking.outdated())))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<DesiredCondition> condition(String type, Map<String, String> rows) {
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DesiredCondition.is(
                type,
                String.join(",", rows.keySet()),
                rows.entrySet().stream()
                    .map(row -> row.getKey() + ": " + row.getValue())
                    .collect(Collectors.joining("\n"))));
  }

  private SortedMap<String, String> unsafe() {
    var rows = new TreeMap<String, String>();
    table
        .applicable()
        .filter(row -> row.kind() == Kind.SAFETY)
        .forEach(row -> {
          if (isLacking(row)) {
            rows.put(row.name(), row.risk() + " After the adoption: " + describe(row));
          } else if (table.gets(row) && awaitsRestart(row)) {
            rows.put(
                row.name(),
                row.risk() + " It is adopted, and waits for a restart: " + row.description());
          } else if (isRefused(row)) {
            rows.put(
                row.name(), row.risk() + " It is adopted, but a unit refuses its configuration.");
          }
        });
    if (units.stream().anyMatch(UnmaskedOutput::isReported)) {
      rows.put(
          Reasons.PRIVATE_LOGS,
          "A server that an older version of UPM started can write passwords and values to the Pod's log. To end that, run: upm restart %s -n %s"
              .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace()));
    }
    if (lacksCertificate()) {
      rows.put(
          DefaultsTable.CERTIFICATE,
          "The set has no certificate from UPM, so its connections can be intercepted. The adoption adds one, and replaces the Pods one at a time. To decline it, set spec.tls.enabled to false.");
    }
    return rows;
  }

  private SortedMap<String, String> outdated() {
    var rows = new TreeMap<String, String>();
    table
        .applicable()
        .filter(row -> row.kind() == Kind.RECOMMENDED && isLacking(row))
        .forEach(row -> rows.put(row.name(), describe(row)));
    if (lacksBackupMethod()) {
      rows.put(
          DefaultsTable.BACKUP_METHOD,
          "The set gets the current backup method and log archiving. If its archiving changes, the units restart one at a time. Take a new backup afterwards.");
    }
    if (!table.spreadsOverZones()
        && units.size() > 1
        && units.stream()
            .anyMatch(one -> one.getStatus() != null && one.getStatus().zone() != null)) {
      rows.put(
          DefaultsTable.ZONE_SPREAD,
          "The Pods prefer different zones, from the next rolling restart on.");
    }
    if (set.getSpec().networkPolicy() == null
        && !isProxy()
        && !table.defaults().safety().contains(DefaultsTable.INTERNAL_PORTS)) {
      rows.put(
          DefaultsTable.INTERNAL_PORTS,
          "A NetworkPolicy admits only UPM and the namespace's units to the ports that are not for clients.");
    }
    return rows;
  }

  private boolean isLacking(RevisedDefault row) {
    return !DefaultParameters.recordedOn(units).has(row)
        && (table.gets(row) || !scope.omittedOf(row.parameters()).isEmpty());
  }

  private boolean awaitsRestart(RevisedDefault row) {
    return units.stream()
            .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
            .flatMap(status -> Stream.ofNullable(status.configSyncStatus()))
            .flatMap(config -> config.pendingRestart().stream())
            .anyMatch(row.parameters()::containsKey)
        && scope.areStated(row, set.getSpec().parameters());
  }

  /** A unit doesn't say which parameter it refuses, so this holds for each adopted default. */
  private boolean isRefused(RevisedDefault row) {
    return DefaultsAdoption.requested(set).contains(row.name())
        && scope.areStated(row, set.getSpec().parameters())
        && units.stream()
            .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
            .flatMap(status ->
                Conditions.find(status.conditions(), ConditionTypes.CONFIG_APPLIED).stream())
            .anyMatch(condition -> "Refused".equals(condition.getReason()));
  }

  private boolean lacksCertificate() {
    UnitSetSpec spec = set.getSpec();
    return scope.engine().unitSetDefaults().filter(SetDefaults::tls).isPresent()
        && spec.tls() == null
        && spec.certificateSecret() == null
        && spec.certificateProfile() == null
        && !SetDefaulting.isProxyOrTestRestore(set)
        && GroupMembership.of(set, scope.engine()).isEmpty();
  }

  private boolean isProxy() {
    return set.getSpec().topology() != null && set.getSpec().topology().backend() != null;
  }

  private boolean lacksBackupMethod() {
    return units.stream().noneMatch(BackupDefaults::isMarked)
        && BackupDefaults.profile(set.getSpec(), scope.engine()).isPresent()
        && (table.hasBackupMethod()
            || !BackupDefaults.applyTo(set, table.engine()).getSpec().equals(set.getSpec()));
  }

  private String describe(RevisedDefault row) {
    String values =
        scope.omittedOf(row.parameters()).entrySet().stream()
            .map(one ->
                one.getKey()
                    + "="
                    + one.getValue().asText()
                    + (scope.needsRestart(one.getKey()) ? " (after a restart)" : ""))
            .collect(Collectors.joining(", "));
    return values.isEmpty()
        ? row.description()
        : "%s It sets %s.".formatted(row.description(), values);
  }
}
