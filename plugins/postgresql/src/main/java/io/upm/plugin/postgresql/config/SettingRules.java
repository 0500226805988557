package io.upm.plugin.postgresql.config;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Values that are each in their range, and with which a server doesn't start or serve. Pure. */
record SettingRules(Instance instance, ParameterCatalog catalog, Map<String, String> settings) {
  /** For the agent's probe, metrics and actions, and the runtime. */
  private static final int OWN_CONNECTIONS = 10;

  private record Rule(boolean holds, String name, String allowed) {}

  /** Whether standbys keep copies of the logical slots that were made for a failover. */
  static boolean syncsSlots(Instance instance, Map<String, String> settings) {
    return PostgresEngine.replicates(instance.mode())
        && instance.version().atLeast("17")
        && "logical".equals(settings.get("wal_level"));
  }

  List<Problem> problems() {
    long memory = PostgresSizing.memoryMiB(instance.limits()) * 3 / 4;
    long reserved = number("superuser_reserved_connections") + number("reserved_connections");
    long least = Math.max(OWN_CONNECTIONS, reserved + 1);
    return Stream.of(
            new Rule(
                instance.limits().memoryBytes() == 0 || bytes("shared_buffers") >> 20 <= memory,
                "shared_buffers",
                "at most %dMB with this memory limit".formatted(memory)),
            new Rule(number("max_connections") >= least, "max_connections", "at least " + least),
            new Rule(!value("wal_level").equals("minimal"), "wal_level", "replica or logical"),
            new Rule(
                !syncsSlots(instance, settings) || value("hot_standby_feedback").equals("on"),
                "hot_standby_feedback",
                "on with wal_level logical, as standbys then keep logical slots"),
            new Rule(number("max_wal_senders") >= 2, "max_wal_senders", "at least 2, for backups"),
            new Rule(bytes("min_wal_size") >= 32 << 20, "min_wal_size", "at least 32MB"),
            new Rule(bytes("max_wal_size") >= 32 << 20, "max_wal_size", "at least 32MB"),
            new Rule(
                !instance.mode().equals(PostgresEngine.SYNC)
                    || value("synchronous_commit").matches("on|remote_apply"),
                "synchronous_commit",
                "on or remote_apply in the mode " + PostgresEngine.SYNC),
            new Rule(
                !value("locale_provider").equals("builtin") || instance.version().atLeast("17"),
                "locale_provider",
                "libc or icu before PostgreSQL 17"),
            new Rule(
                value("locale").matches("[\\w.@=;-]+"),
                "locale",
                "a locale's name, such as en_US.utf8 or de-DE"),
            new Rule(
                !value(PostgresParameters.REQUIRE_TLS).equals("on")
                    || instance.layout().volumes().containsKey("certificate"),
                PostgresParameters.REQUIRE_TLS,
                "off, as the UnitSet has no certificate"))
        .filter(rule -> !rule.holds())
        .map(rule ->
            new Problem("spec.parameters." + rule.name(), value(rule.name()), rule.allowed()))
        .toList();
  }

  private String value(String name) {
    return settings.getOrDefault(name, catalog.find(name).map(Parameter::defaultValue).orElse("0"));
  }

  private long number(String name) {
    return Long.parseLong(value(name));
  }

  private long bytes(String name) {
    Parameter parameter = catalog.find(name).orElseThrow();
    // A default in words is one that UPM finds, and fits.
    return PostgresValues.amount(parameter, value(name)).isEmpty()
        ? Long.MAX_VALUE
        : PostgresValues.bytes(parameter, value(name));
  }
}
