package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.PostgresValues;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Settings of the running server. It takes them from files only, so they go into one that is read
 * after the rendered one, and emptied at each start. Not by {@code ALTER SYSTEM}: that would
 * overrule the UnitSet for ever, and be copied to standbys.
 */
public final class PostgresLiveSettings implements LiveParameters {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** The server works their defaults out when it starts. */
  private static final Set<String> FOUND_AT_START =
      Set.of("max_stack_depth", "timezone_abbreviations");

  private final Accounts accounts;

  public PostgresLiveSettings(Accounts accounts) {
    this.accounts = accounts;
  }

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    return SettingChanges.between(
        PostgresParameters.of(instance.version()),
        in(before),
        in(after),
        PostgresLiveSettings::impact);
  }

  private static Optional<Impact> impact(
      Parameter known, Optional<String> before, Optional<String> after) {
    String usual = known.defaultValue();
    boolean same = PostgresValues.same(known, before.orElse(usual), after.orElse(usual));
    if (known.impact() != Impact.DYNAMIC) {
      return Optional.of(known.impact()).filter(_ -> !same);
    }
    // In a change the empty text stands for the default.
    boolean unspeakable =
        after
            .map(value -> value.isEmpty() && !usual.isEmpty())
            .orElse(FOUND_AT_START.contains(known.name()));
    return Optional.of(unspeakable ? Impact.RESTART : Impact.DYNAMIC);
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    var values = new TreeMap<String, String>();
    changes.forEach(one ->
        values.put(one.name(), one.after().isEmpty() ? usual(instance, one.name()) : one.after()));
    give(instance, values);
  }

  /** All of these checked values, or none. */
  void give(Instance instance, Map<String, String> values) {
    PostgresLayout layout = PostgresLayout.of(instance);
    // Actions run beside the life cycle.
    synchronized (PostgresLiveSettings.class) {
      try (var session = PostgresSession.beside(instance, accounts, LIMIT)) {
        Map<String, String> former = SettingsFile.read(layout.liveSettings());
        var next = new TreeMap<>(former);
        next.putAll(values);
        SettingsFile.write(layout.liveSettings(), next);
        // The view reads the files as they are now, and changes nothing.
        List<String> refused =
            session
                .rows(
                    "SELECT name, setting FROM pg_file_settings WHERE error IS NOT NULL AND sourcefile = ?",
                    layout.liveSettings().toString())
                .stream()
                .map(row -> "%s \"%s\"".formatted(row.get("name"), row.get("setting")))
                .toList();
        if (!refused.isEmpty()) {
          SettingsFile.write(layout.liveSettings(), former);
          throw PluginException.user("the server does not take " + String.join(", ", refused));
        }
        writeHostRules(instance);
        session.value("SELECT pg_reload_conf()");
      } catch (SQLException e) {
        throw PostgresFailure.unanswered(e);
      }
    }
  }

  /** Writes {@code pg_hba.conf} for the settings that hold now. */
  public static void writeHostRules(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var settings = new TreeMap<>(SettingsFile.read(layout.configuration()));
    settings.putAll(SettingsFile.read(layout.liveSettings()));
    FileWork.run(
        "pg_hba.conf can't be written",
        () ->
            Directories.write(
                layout.hba(), String.join("\n", HostRules.lines(instance, settings)) + "\n"));
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    PostgresLayout layout = PostgresLayout.of(instance);
    Map<String, String> declared = in(configuration);
    Map<String, String> altered = SettingsFile.read(layout.data().resolve("postgresql.auto.conf"));
    var actual = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    actual.putAll(SettingsFile.read(layout.liveSettings()));
    actual.putAll(altered);
    var sentences = new ArrayList<String>();
    actual.forEach((name, value) ->
        catalog
            .find(name)
            .ifPresent(known -> {
              String wanted = declared.getOrDefault(known.name(), usual(instance, name));
              String back =
                  altered.keySet().stream().anyMatch(name::equalsIgnoreCase)
                      ? "ALTER SYSTEM RESET " + name
                      : "set-variable, or a restart,";
              if (!PostgresValues.same(known, value, wanted)) {
                sentences.add(
                    "%s is \"%s\" instead of \"%s\": %s takes that back"
                        .formatted(name, value, wanted, back));
              }
            }));
    return sentences;
  }

  /** The value of what the rendered file doesn't name. */
  private static String usual(Instance instance, String name) {
    return SettingsFile.read(PostgresLayout.of(instance).foundSettings())
        .getOrDefault(
            name,
            PostgresParameters.of(instance.version())
                .find(name)
                .map(Parameter::defaultValue)
                .orElse(""));
  }

  private static Map<String, String> in(Path configuration) {
    return SettingsFile.read(configuration.resolve(PostgresLayout.MAIN));
  }
}
