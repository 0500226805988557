package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds values that are each within their range, but with which a server doesn't start or work. Has
 * no side effects.
 */
record SettingRules(Instance instance, ParameterCatalog catalog, Map<String, String> settings) {
  /** Connections for the agent's probe, metrics and actions, and for the runtime. */
  private static final int OWN_CONNECTIONS = 10;

  private static final List<String> WAL_SIZES =
      List.of("max_wal_size", "min_wal_size", "wal_keep_size", "max_slot_wal_keep_size");

  private static final List<String> SESSION_MEMORY =
      List.of(
          "work_mem",
          "maintenance_work_mem",
          "autovacuum_work_mem",
          "logical_decoding_work_mem",
          "temp_buffers");

  private record Rule(boolean holds, String name, String allowed) {}

  /** Whether standbys synchronize the logical failover slots. */
  static boolean syncsSlots(Instance instance, Map<String, String> settings) {
    return PostgresEngine.isReplicated(instance.mode())
        && instance.version().atLeast("17")
        && "logical".equals(settings.get("wal_level"));
  }

  List<Problem> problems() {
    return Stream.concat(capacityRules(), otherRules())
        .filter(rule -> !rule.holds())
        .map(rule ->
            new Problem("spec.parameters." + rule.name(), value(rule.name()), rule.allowed()))
        .toList();
  }

  private Stream<Rule> capacityRules() {
    long memory = PostgresSizing.memoryMiB(instance.limits()) * 3 / 4;
    long reserved = number("superuser_reserved_connections") + number("reserved_connections");
    long minConnections = Math.max(OWN_CONNECTIONS, reserved + 1);
    return Stream.of(
        new Rule(
            instance.limits().memoryBytes() == 0 || bytes("shared_buffers") >> 20 <= memory,
            "shared_buffers",
            "at most %dMB with this memory limit".formatted(memory)),
        new Rule(
            number("max_connections") >= minConnections,
            "max_connections",
            "at least " + minConnections),
        new Rule(number("max_wal_senders") >= 2, "max_wal_senders", "at least 2, for backups"),
        new Rule(
            number("max_replication_slots") >= standbys(),
            "max_replication_slots",
            "at least %d, one for each standby".formatted(standbys())),
        new Rule(bytes("min_wal_size") >= 32 << 20, "min_wal_size", "at least 32MB"),
        new Rule(bytes("max_wal_size") >= 32 << 20, "max_wal_size", "at least 32MB"));
  }

  private Stream<Rule> otherRules() {
    return Stream.of(
        new Rule(
            !HostRules.limitsSuperuser(settings) || hostRelaysControlRequests(),
            PostgresParameters.SUPERUSER_NETWORKS,
            "all until the unit's agent is upgraded, because UPM couldn't log in otherwise"),
        new Rule(!value("wal_level").equals("minimal"), "wal_level", "replica or logical"),
        new Rule(
            !syncsSlots(instance, settings) || value("hot_standby_feedback").equals("on"),
            "hot_standby_feedback",
            "on with wal_level logical, because standbys then synchronize logical slots"),
        new Rule(
            !instance.mode().equals(PostgresEngine.SYNC)
                || value("synchronous_commit").matches("on|remote_apply"),
            "synchronous_commit",
            "on or remote_apply in mode " + PostgresEngine.SYNC),
        new Rule(
            !value("locale_provider").equals("builtin") || instance.version().atLeast("17"),
            "locale_provider",
            "libc or icu before PostgreSQL 17"),
        new Rule(
            value("locale").matches("[\\w.@=;-]+"),
            "locale",
            "a locale name, such as en_US.utf8 or de-DE"),
        new Rule(
            !value(PostgresParameters.REQUIRE_TLS).equals("on")
                || instance.layout().volumes().containsKey("certificate"),
            PostgresParameters.REQUIRE_TLS,
            "off, because the UnitSet has no certificate"));
  }

  /**
   * Returns warnings about values that a server starts with, but that can cause an outage.
   *
   * @param given the names that the user set
   * @param volumeBytes the size of the data volume; 0 if it is unknown
   */
  List<String> warnings(Set<String> given, long volumeBytes) {
    var warnings = new TreeMap<String, String>();
    for (String name : WAL_SIZES) {
      if (given.contains(name) && volumeBytes > 0 && bytes(name) > volumeBytes / 2) {
        warnings.put(
            name,
            "more than half of the data volume of %dMB. The server stops when WAL fills the volume"
                .formatted(volumeBytes >> 20));
      }
    }
    if (instance.limits().memoryBytes() > 0) {
      warnings.putAll(memoryWarnings());
    }
    if (value("huge_pages").equalsIgnoreCase("on")) {
      warnings.put("huge_pages", "so the server doesn't start unless its Pod has huge pages");
    }
    warnings.keySet().retainAll(given);
    if (number("max_wal_senders") <= standbys()) {
      warnings.put(
          "max_wal_senders",
          "but %1$d units need at least %1$d: one for each standby, and two for one that is cloned"
              .formatted(standbys() + 1));
    }
    return warnings.entrySet().stream()
        .map(entry ->
            "spec.parameters.%s is %s, %s."
                .formatted(entry.getKey(), value(entry.getKey()), entry.getValue()))
        .toList();
  }

  private Map<String, String> memoryWarnings() {
    long free = PostgresSizing.memoryMiB(instance.limits()) - (bytes("shared_buffers") >> 20);
    String limit =
        "the %dMB that the memory limit of %dMB leaves for sessions. The server can run out of memory"
            .formatted(free, instance.limits().memoryMiB());
    var warnings = new TreeMap<String, String>();
    SESSION_MEMORY.stream()
        .filter(name -> bytes(name) >> 20 > free)
        .forEach(name -> warnings.put(name, "more than " + limit));
    if (number("max_connections") > free) {
      warnings.put("max_connections", "and at 1MB each they need more than " + limit);
    }
    return warnings;
  }

  /** Control requests came with the same SPI version as wildcards in the catalog. */
  private boolean hostRelaysControlRequests() {
    return catalog.find("any.extension").isPresent();
  }

  private int standbys() {
    return PostgresEngine.isReplicated(instance.mode())
        ? Math.max(0, instance.peers().size() - 1)
        : 0;
  }

  private String value(String name) {
    return settings.getOrDefault(
        name, OpenParameters.findListed(catalog, name).map(Parameter::defaultValue).orElse("0"));
  }

  private long number(String name) {
    return Long.parseLong(value(name));
  }

  private long bytes(String name) {
    Parameter parameter = catalog.find(name).orElseThrow();
    // A default that isn't a number is derived by UPM, and always fits.
    return PostgresValues.amount(parameter, value(name)).isEmpty()
        ? Long.MAX_VALUE
        : PostgresValues.bytes(parameter, value(name));
  }
}
