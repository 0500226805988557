package io.upm.runtime.unitset;

import static io.upm.api.LackingDefault.ADOPTION;
import static io.upm.api.LackingDefault.RESTART;
import static io.upm.api.LackingDefault.STOP_AND_START;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.DefaultsAdoption;
import io.upm.api.LackingDefault;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.backup.BackupDefaults;
import io.upm.runtime.unit.UnmaskedOutput;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SetDefaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the defaults whose adoption would change something, for {@code status.lackingDefaults} and
 * the conditions {@code UnsafeDefaults} and {@code OutdatedDefaults}. Has no side effects.
 *
 * <p>One that changes the Units stays listed until they have it, so that a client can wait for
 * that. An unsafe one also stays listed until the servers have restarted with it.
 */
final class LackingDefaults {
  private final DefaultsTable table;
  private final RevisedDefaultScope scope;
  private final UnitSet set;
  private final List<Unit> units;
  private final DefaultParameters recorded;

  private LackingDefaults(DefaultsTable table, RevisedDefaultScope scope) {
    this.table = table;
    this.scope = scope;
    this.set = table.set();
    this.units = table.units();
    this.recorded = DefaultParameters.recordedOn(units);
  }

  /** Returns the unsafe defaults, and then the others, each sorted by name. */
  static List<LackingDefault> of(DefaultsTable table) {
    return table.scope().filter(_ -> !table.units().isEmpty()).stream()
        .map(scope -> new LackingDefaults(table, scope))
        .flatMap(lacking -> Stream.concat(lacking.ofPlugin(), lacking.ofRuntime()))
        .sorted(
            Comparator.comparing((LackingDefault row) -> !row.unsafe())
                .thenComparing(LackingDefault::name))
        .toList();
  }

  static List<DesiredCondition> conditions(List<LackingDefault> rows) {
    Map<Boolean, List<LackingDefault>> byRisk =
        rows.stream().collect(Collectors.partitioningBy(LackingDefault::unsafe));
    return Stream.of(true, false)
        .flatMap(unsafe ->
            condition(
                unsafe ? ConditionTypes.UNSAFE_DEFAULTS : ConditionTypes.OUTDATED_DEFAULTS,
                byRisk.getOrDefault(unsafe, List.of()))
                .stream())
        .toList();
  }

  private static Optional<DesiredCondition> condition(String type, List<LackingDefault> rows) {
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            DesiredCondition.is(
                type,
                rows.stream().map(LackingDefault::name).collect(Collectors.joining(",")),
                rows.stream()
                    .map(row -> row.name() + ": " + row.message())
                    .collect(Collectors.joining("\n"))));
  }

  private Stream<LackingDefault> ofPlugin() {
    return table
        .applicable()
        .flatMap(row ->
            switch (row.kind()) {
              case SAFETY -> unsafe(row).stream();
              case RECOMMENDED ->
                  isLacking(row)
                      ? Stream.of(outdated(row.name(), takesEffectWith(row), describe(row)))
                      : Stream.empty();
              case AUTOMATIC, OPT_IN -> Stream.empty();
            });
  }

  private Optional<LackingDefault> unsafe(RevisedDefault row) {
    if (scope.isImplied(row)) {
      return Optional.empty();
    }
    String step = takesEffectWith(row);
    if (isLacking(row)) {
      return Optional.of(
          unsafe(row.name(), step, row.risk() + " After the adoption: " + describe(row)));
    }
    boolean refused = isRefused(row);
    if ((table.gets(row) && awaitsRestart(row)) || (refused && row.needsStopAndStart())) {
      return Optional.of(
          pending(
              row.name(),
              step,
              "%s It is adopted, and waits %s: %s"
                  .formatted(
                      row.risk(),
                      row.needsStopAndStart() ? "until all units are stopped" : "for a restart",
                      row.description())));
    }
    return refused
        ? Optional.of(
            pending(
                row.name(),
                ADOPTION,
                row.risk() + " It is adopted, but a unit refuses its configuration."))
        : Optional.empty();
  }

  private Stream<LackingDefault> ofRuntime() {
    var rows = new ArrayList<LackingDefault>();
    if (units.stream().anyMatch(UnmaskedOutput::isReported)) {
      rows.add(
          pending(
              DefaultsTable.PRIVATE_LOGS,
              RESTART,
              "A server that an older version of UPM started can write passwords and values to the Pod's log until it restarts. Change the passwords that your collected logs contain. To keep values in the log, set UPM_LOG_VALUES=show in spec.env."));
    }
    if (lacksCertificate()) {
      rows.add(
          unsafe(
              DefaultsTable.CERTIFICATE,
              ADOPTION,
              "The set has no certificate from UPM, so its connections can be intercepted. The adoption adds one, and replaces the Pods one at a time. To decline it, set spec.tls.enabled to false."));
    }
    if (lacksBackupMethod()) {
      rows.add(
          outdated(
              DefaultsTable.BACKUP_METHOD,
              ADOPTION,
              "The set gets the current backup method and log archiving. If its archiving changes, the units restart one at a time. Take a new backup afterwards."));
    }
    if (lacksZoneSpread()) {
      rows.add(
          outdated(
              DefaultsTable.ZONE_SPREAD,
              RESTART,
              "The Pods prefer different zones, from the next rolling restart on."));
    }
    if (set.getSpec().networkPolicy() == null
        && !set.getSpec().hasBackend()
        && !table.defaults().safety().contains(DefaultsTable.INTERNAL_PORTS)) {
      rows.add(
          outdated(
              DefaultsTable.INTERNAL_PORTS,
              ADOPTION,
              "A NetworkPolicy admits only UPM and the namespace's units to the ports that are not for clients."));
    }
    return rows.stream();
  }

  private static LackingDefault unsafe(String name, String step, String message) {
    return new LackingDefault(name, /* unsafe= */ true, /* adopted= */ false, step, message);
  }

  private static LackingDefault pending(String name, String step, String message) {
    return new LackingDefault(name, /* unsafe= */ true, /* adopted= */ true, step, message);
  }

  private static LackingDefault outdated(String name, String step, String message) {
    return new LackingDefault(name, /* unsafe= */ false, /* adopted= */ false, step, message);
  }

  private String takesEffectWith(RevisedDefault row) {
    if (row.needsStopAndStart()) {
      return STOP_AND_START;
    }
    return row.parameters().keySet().stream().anyMatch(scope::needsRestart) ? RESTART : ADOPTION;
  }

  private boolean lacksZoneSpread() {
    return !table.spreadsOverZones()
        && units.size() > 1
        && units.stream()
            .anyMatch(one -> one.getStatus() != null && one.getStatus().zone() != null);
  }

  private boolean isLacking(RevisedDefault row) {
    return !recorded.has(row) && (table.gets(row) || !scope.omittedOf(row.parameters()).isEmpty());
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
                    + (scope.needsRestart(one.getKey()) && !row.needsStopAndStart()
                        ? " (after a restart)"
                        : ""))
            .collect(Collectors.joining(", "));
    return row.description()
        + (values.isEmpty() ? "" : " It sets %s.".formatted(values))
        + (row.needsStopAndStart()
            ? " It takes effect only after upm stop and upm start, which interrupt clients."
            : "");
  }
}
