package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Describes how a server's settings differ from its UnitSet's, and how to revert each. Has no side
 * effects.
 *
 * @param declared what UPM's files set
 */
public record SettingsDrift(Instance instance, Map<String, String> declared) {
  /** The topology sets these with ALTER SYSTEM. */
  private static final Set<String> SET_BY_TOPOLOGY =
      Set.of("primary_conninfo", "primary_slot_name", "synchronous_standby_names");

  private static final Set<String> ON_BY_DEFAULT =
      Set.of(
          "fsync", "full_page_writes", "hot_standby", "restart_after_crash", "allow_alter_system");

  private static final Set<String> PROTECT_DATA = Set.of("fsync", "full_page_writes");

  /**
   * Returns one message for each setting that differs.
   *
   * @param live what UPM has set since the server's start
   * @param altered what ALTER SYSTEM has set
   */
  public List<String> messages(Map<String, String> live, Map<String, String> altered) {
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    var actual = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    actual.putAll(live);
    actual.putAll(altered);
    var messages = new ArrayList<String>();
    actual.forEach((name, value) -> {
      boolean setByAlterSystem = altered.keySet().stream().anyMatch(name::equalsIgnoreCase);
      Optional<Parameter> known = OpenParameters.findListed(catalog, name);
      if (known.isEmpty()) {
        String setting = name.toLowerCase(Locale.ROOT);
        (PostgresParameters.isReserved(setting)
                ? reservedSettingDrift(setting, value)
                : unlistedSettingDrift(setting, value, setByAlterSystem))
            .ifPresent(messages::add);
        return;
      }
      String expected = declared.getOrDefault(known.get().name(), known.get().defaultValue());
      if (!PostgresValues.same(known.get(), value, expected)) {
        String howToRevert =
            setByAlterSystem
                ? "ALTER SYSTEM RESET %s reverts it".formatted(name)
                : howToRevert(known.get());
        messages.add(
            "%s is \"%s\" instead of \"%s\": %s".formatted(name, value, expected, howToRevert));
      }
    });
    return messages;
  }

  /**
   * A setting that needs a restart is overridden only at the start, and only for replication slots.
   */
  private String howToRevert(Parameter parameter) {
    return parameter.impact() == Impact.DYNAMIC
        ? "set-variable, or a restart, reverts it"
        : ("the server's replication slots need that. Drop those that you don't need with"
                + " pg_drop_replication_slot, and restart it. If a standby can't drop its copy of a"
                + " slot, run upm rebuild %s -n %s")
            .formatted(instance.identity().unit(), instance.identity().namespace());
  }

  /** Only on and off are quoted, because a value such as archive_command may contain a password. */
  private Optional<String> reservedSettingDrift(String name, String value) {
    if (SET_BY_TOPOLOGY.contains(name) || name.startsWith("upm.")) {
      return Optional.empty();
    }
    String actual = normalized(value);
    String expected = declared.getOrDefault(name, ON_BY_DEFAULT.contains(name) ? "on" : "off");
    if (actual.equals(normalized(expected))) {
      return Optional.empty();
    }
    return Optional.of(
        ("%s is %s by ALTER SYSTEM, but UPM depends on it%s: ALTER SYSTEM RESET %s" + " reverts it")
            .formatted(
                name,
                actual.matches("on|off") && !value.isEmpty() ? "turned " + actual : "changed",
                PROTECT_DATA.contains(name) ? ", and a crash can now lose or corrupt data" : "",
                name));
  }

  /**
   * An extension's setting that the UnitSet doesn't declare is left to ALTER SYSTEM. No value is
   * quoted, because it may be a key.
   */
  private Optional<String> unlistedSettingDrift(
      String name, String value, boolean setByAlterSystem) {
    String expected = declared.get(name);
    if (expected == null ? setByAlterSystem : normalized(expected).equals(normalized(value))) {
      return Optional.empty();
    }
    return Optional.of(
        "%s differs from spec.parameters: %s reverts it"
            .formatted(
                name,
                setByAlterSystem ? "ALTER SYSTEM RESET " + name : "set-variable, or a restart,"));
  }

  private static String normalized(String value) {
    return value.matches("(?i)on|true|yes|1")
        ? "on"
        : value.matches("(?i)off|false|no|0|") ? "off" : value;
  }
}
