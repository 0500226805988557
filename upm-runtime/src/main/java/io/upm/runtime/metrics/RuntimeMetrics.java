package io.upm.runtime.metrics;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStore;
import io.upm.operations.coverage.SetCoverage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The runtime's own metrics. Only backups have a series for each UnitSet and BackupSchedule,
 * because users alert on each of them.
 */
public final class RuntimeMetrics {
  private final MeterRegistry registry;
  private final MultiGauge units;
  private final MultiGauge sets;
  private final MultiGauge agents;
  private final MultiGauge plugins;
  private final MultiGauge versions;
  private final MultiGauge lastSuccessTimes;
  private final MultiGauge dueTimes;
  private final MultiGauge restorableTimes;
  private final MultiGauge recoveryGaps;
  private final MultiGauge sharedFolders;
  private final MultiGauge unsafeDefaults;
  private final MultiGauge unprotectedBackups;
  private final MultiGauge coverage;
  private final Map<String, Map<String, Long>> phases = new ConcurrentHashMap<>();

  public RuntimeMetrics(MeterRegistry registry) {
    this.registry = registry;
    this.units = MultiGauge.builder("upm_units").description("Units by phase").register(registry);
    this.sets =
        MultiGauge.builder("upm_unitsets").description("UnitSets, ready or not").register(registry);
    this.agents =
        MultiGauge.builder("upm_agents")
            .description(
                "Agents of this process by state: heard (connected) or silent (unreachable)")
            .register(registry);
    this.plugins =
        // The name can't end in "_info": the Prometheus client reserves that suffix and strips it.
        MultiGauge.builder("upm_plugin_active")
            .description("Plugins in use; always 1")
            .register(registry);
    this.versions =
        MultiGauge.builder("upm_plugin_versions")
            .description("Versions of installed plugins by phase")
            .register(registry);
    this.lastSuccessTimes =
        MultiGauge.builder("upm_backup_last_success_timestamp_seconds")
            .description("Time of a schedule's last successful backup")
            .register(registry);
    this.restorableTimes =
        MultiGauge.builder("upm_backup_restorable_until_timestamp_seconds")
            .description("The last time that a set with archived logs can be restored to")
            .register(registry);
    this.recoveryGaps =
        MultiGauge.builder("upm_backup_recovery_gaps")
            .description("Periods in a set's recovery window whose logs are missing")
            .register(registry);
    this.sharedFolders =
        MultiGauge.builder("upm_backup_folder_shared")
            .description("A set in another cluster has the same backup folder; always 1")
            .register(registry);
    this.unsafeDefaults =
        MultiGauge.builder("upm_unsafe_default")
            .description("A set lacks this default, which prevents a loss or a leak; always 1")
            .register(registry);
    this.unprotectedBackups =
        MultiGauge.builder("upm_backup_unprotected")
            .description(
                "Backups lack encryption or authentication that no spec has declined; always 1")
            .register(registry);
    this.coverage =
        MultiGauge.builder("upm_backup_coverage")
            .description("How well its backups protect a set, by state and reason; always 1")
            .register(registry);
    this.dueTimes =
        MultiGauge.builder("upm_backup_due_timestamp_seconds")
            .description("When the first backup after the last successful one is due")
            .register(registry);
  }

  /**
   * The timing of a BackupSchedule.
   *
   * @param lastSuccess the time of the last successful backup; empty if there is none
   * @param due when the first backup after that was or is due; empty while none is expected
   */
  public record BackupAge(
      String namespace, String schedule, Optional<Instant> lastSuccess, Optional<Instant> due) {}

  /**
   * The recovery window of a set with {@code spec.backup}, under the name of its schedule of full
   * backups.
   */
  public record Recovery(String namespace, String schedule, Instant until, int gaps) {
    private MultiGauge.Row<Number> row(long value) {
      return MultiGauge.Row.of(
          Tags.of("schedule_namespace", namespace, "schedule", schedule), value);
    }
  }

  /** Replaces the metrics of all recovery windows. */
  public void recoveryWindows(List<Recovery> windows) {
    restorableTimes.register(
        windows.stream().map(one -> one.row(one.until().getEpochSecond())).toList(), true);
    recoveryGaps.register(windows.stream().map(one -> one.row(one.gaps())).toList(), true);
  }

  /** Replaces the sets that share their backup folder, which are given by namespace. */
  public void sharedFolders(Map<String, Set<String>> names) {
    var rows = new ArrayList<MultiGauge.Row<?>>();
    names.forEach((namespace, inNamespace) ->
        inNamespace.forEach(set ->
            rows.add(MultiGauge.Row.of(Tags.of("set_namespace", namespace, "set", set), 1))));
    sharedFolders.register(rows, true);
  }

  /** A safe default that a set lacks. */
  public record UnsafeDefault(String namespace, String set, String name) {
    private MultiGauge.Row<Number> row() {
      return MultiGauge.Row.of(Tags.of("set_namespace", namespace, "set", set, "name", name), 1);
    }
  }

  /** Replaces the unsafe defaults of all sets. */
  public void unsafeDefaults(List<UnsafeDefault> all) {
    unsafeDefaults.register(all.stream().map(UnsafeDefault::row).toList(), true);
  }

  /** Replaces the objects whose backups lack a protection that their spec doesn't decline. */
  public void unprotectedBackups(List<BackupStore> stores, List<BackupSchedule> schedules) {
    unprotectedBackups.register(
        Stream.<HasMetadata>concat(stores.stream(), schedules.stream())
            .map(one ->
                MultiGauge.Row.of(
                    Tags.of(
                        "object_namespace",
                        one.getMetadata().getNamespace(),
                        "kind",
                        one.getKind(),
                        "name",
                        one.getMetadata().getName()),
                    1))
            .toList(),
        true);
  }

  /** Replaces the backup coverage of all sets. */
  public void coverage(List<SetCoverage> all) {
    coverage.register(all.stream().map(RuntimeMetrics::row).toList(), true);
  }

  private static MultiGauge.Row<Number> row(SetCoverage set) {
    String reason =
        set.coverage().findings().stream().findFirst().map(one -> one.reason().text()).orElse("");
    return MultiGauge.Row.of(
        Tags.of("set_namespace", set.namespace(), "set", set.name())
            .and("state", set.coverage().state().text(), "reason", reason),
        1);
  }

  /** Replaces the metrics of all schedules. */
  public void backups(List<BackupAge> ages) {
    lastSuccessTimes.register(rows(ages, BackupAge::lastSuccess), true);
    dueTimes.register(rows(ages, BackupAge::due), true);
  }

  /**
   * The label is not called "namespace", because Prometheus uses that for the runtime's own
   * namespace.
   */
  private static List<MultiGauge.Row<?>> rows(
      List<BackupAge> ages, Function<BackupAge, Optional<Instant>> time) {
    return ages.stream()
        .<MultiGauge.Row<?>>flatMap(age ->
            time
                .apply(age)
                .map(at ->
                    MultiGauge.Row.of(
                        Tags.of("schedule_namespace", age.namespace(), "schedule", age.schedule()),
                        at.getEpochSecond()))
                .stream())
        .toList();
  }

  /** Measures one reconciliation. */
  public <T> T reconciliation(String kind, Supplier<T> work) {
    long startNanos = System.nanoTime();
    String outcome = "error";
    try {
      T result = work.get();
      outcome = "done";
      return result;
    } finally {
      Timer.builder("upm_reconcile")
          .description("Reconciliations")
          .tag("kind", kind)
          .tag("outcome", outcome)
          .publishPercentileHistogram(false)
          .register(registry)
          .record(Duration.ofNanos(System.nanoTime() - startNanos));
    }
  }

  /** Replaces the numbers of Units by phase. */
  public void units(Map<String, Long> byPhase) {
    units.register(
        byPhase.entrySet().stream()
            .map(entry -> MultiGauge.Row.of(Tags.of("phase", entry.getKey()), entry.getValue()))
            .toList(),
        true);
  }

  /** Replaces the numbers of UnitSets by whether they are Ready. */
  public void unitSets(Map<Boolean, Long> byReadiness) {
    sets.register(
        byReadiness.entrySet().stream()
            .map(entry ->
                MultiGauge.Row.of(
                    Tags.of("ready", String.valueOf(entry.getKey())), entry.getValue()))
            .toList(),
        true);
  }

  /** Replaces the numbers of agents by connection state. */
  public void agents(Map<String, Long> byState) {
    agents.register(
        byState.entrySet().stream()
            .map(entry -> MultiGauge.Row.of(Tags.of("state", entry.getKey()), entry.getValue()))
            .toList(),
        true);
  }

  /** Registers the gauge that shows whether this process is the leader. */
  public void leader(BooleanSupplier leads) {
    Gauge.builder("upm_leader", () -> leads.getAsBoolean() ? 1 : 0)
        .description("Whether this process is the leader")
        .register(registry);
  }

  /** Registers the gauge for a certificate's expiry time. */
  public void certificate(String name, Supplier<Instant> expiry) {
    Gauge.builder("upm_certificate_expiry_timestamp_seconds", () -> expiry.get().getEpochSecond())
        .description("When a certificate expires")
        .tag("certificate", name)
        .register(registry);
  }

  /**
   * Replaces the plugins in use.
   *
   * @param versions version by plugin id
   */
  public void plugins(Map<String, String> versions) {
    plugins.register(
        versions.entrySet().stream()
            .map(entry ->
                MultiGauge.Row.of(Tags.of("id", entry.getKey(), "version", entry.getValue()), 1))
            .toList(),
        true);
  }

  /** Replaces the numbers of an installed plugin's versions by phase. */
  public void pluginVersions(String id, Map<String, Long> byPhase) {
    phases.put(id, Map.copyOf(byPhase));
    publishPluginVersions();
  }

  /** Counts the automatic rollback of a failing plugin version. */
  public void countRollback(String id) {
    Counter.builder("upm_plugin_rollbacks")
        .description("Plugin versions that failed and were rolled back")
        .tag("id", id)
        .register(registry)
        .increment();
  }

  /** Removes the metrics of an uninstalled plugin. */
  public void removePlugin(String id) {
    phases.remove(id);
    publishPluginVersions();
  }

  private void publishPluginVersions() {
    versions.register(
        phases.entrySet().stream()
            .flatMap(plugin ->
                plugin.getValue().entrySet().stream()
                    .map(phase ->
                        MultiGauge.Row.of(
                            Tags.of("id", plugin.getKey(), "phase", phase.getKey()),
                            phase.getValue())))
            .toList(),
        true);
  }
}
