package io.upm.plugin.postgresql.live;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.PostgresValues;
import io.upm.plugin.postgresql.config.SettingsDrift;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Changes settings of the running server. The server reads settings only from files, so they go
 * into a file that is included after the rendered one and is emptied at each start. {@code ALTER
 * SYSTEM} isn't used, because it would override the UnitSet permanently and be copied to standbys.
 */
public final class PostgresLiveSettings implements LiveParameters {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The server computes the defaults of these settings when it starts. */
  private static final Set<String> COMPUTED_AT_START =
      Set.of("max_stack_depth", "timezone_abbreviations");

  /**
   * The server uses these settings only when a session starts, and refuses the session if they are
   * wrong.
   */
  private static final Map<String, String> LIBRARY_DEFAULTS =
      Map.of(
          "session_preload_libraries", "",
          "local_preload_libraries", "",
          "dynamic_library_path", "$libdir");

  private final Accounts accounts;
  private final ProcessRunner processes;

  public PostgresLiveSettings(Accounts accounts, ProcessRunner processes) {
    this.accounts = accounts;
    this.processes = processes;
  }

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    Set<String> startOnly = StartOnlySettings.read(instance);
    return SettingChanges.between(
        catalog,
        readSettings(before),
        readSettings(after),
        (parameter, one, other) ->
            OpenParameters.findListed(catalog, parameter.name()).isPresent()
                ? impact(parameter, one, other)
                : Optional.of(unlistedImpact(parameter.name(), startOnly)));
  }

  /** An unlisted setting counts as dynamic until {@link #apply} has learned otherwise. */
  private static Impact unlistedImpact(String name, Set<String> startOnly) {
    return PostgresParameters.isReserved(name) || startOnly.contains(name)
        ? Impact.RESTART
        : Impact.DYNAMIC;
  }

  private static Optional<Impact> impact(
      Parameter parameter, Optional<String> before, Optional<String> after) {
    String defaultValue = parameter.defaultValue();
    boolean same =
        PostgresValues.same(parameter, before.orElse(defaultValue), after.orElse(defaultValue));
    if (parameter.impact() != Impact.DYNAMIC) {
      return Optional.of(parameter.impact()).filter(_ -> !same);
    }
    // In a change, an empty string means the default, so an empty value can't be applied without a
    // restart.
    boolean needsRestart =
        after
            .map(value -> value.isEmpty() && !defaultValue.isEmpty())
            .orElse(COMPUTED_AT_START.contains(parameter.name()));
    return Optional.of(needsRestart ? Impact.RESTART : Impact.DYNAMIC);
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    var values = new TreeMap<String, String>();
    changes.forEach(change -> values.put(change.name(), change.after()));
    Set<String> unlisted = OpenParameters.unlisted(catalog, values).keySet();
    values.replaceAll((name, value) ->
        value.isEmpty() && !unlisted.contains(name) ? effectiveDefault(instance, name) : value);
    synchronized (PostgresLiveSettings.class) {
      try (var session = PostgresSession.openLocal(instance, accounts, TIMEOUT)) {
        values.keySet().removeAll(StartOnlySettings.record(instance, session, unlisted));
        applyInSession(instance, session, values);
      } catch (SQLException e) {
        if (!PostgresFailure.isServerError(e) || PostgresFailure.isTemporary(e)) {
          throw PostgresFailure.queryFailed(e);
        }
        applyWithoutSession(instance, values);
      }
    }
  }

  /** Applies all of these validated values, or none. */
  void applyAll(Instance instance, Map<String, String> values) {
    // Actions run concurrently with the lifecycle.
    synchronized (PostgresLiveSettings.class) {
      if (values.keySet().stream().anyMatch(TlsCheck::isTlsSetting)) {
        Map<String, String> next = currentSettings(instance);
        next.putAll(values);
        new TlsCheck(instance, processes).refuseUnusable(next);
      }
      try (var session = PostgresSession.openLocal(instance, accounts, TIMEOUT)) {
        applyInSession(instance, session, values);
      } catch (SQLException e) {
        throw PostgresFailure.queryFailed(e);
      }
    }
  }

  private void applyInSession(
      Instance instance, PostgresSession session, Map<String, String> values) throws SQLException {
    Path file = PostgresLayout.of(instance).liveSettings();
    Map<String, String> previous = SettingsFile.read(file);
    Map<String, String> next = merge(instance, previous, values);
    if (!Collections.disjoint(values.keySet(), LIBRARY_DEFAULTS.keySet())) {
      refuseBrokenLibraries(instance, next);
    }
    HostRules.requireSecrets(values, accounts);
    SettingsFile.write(file, next);
    // Both views parse the current files without applying them.
    List<String> refused =
        session
            .rows(
                "SELECT name, setting FROM pg_file_settings WHERE error IS NOT NULL AND sourcefile = ?",
                file.toString())
            .stream()
            .map(row -> "%s \"%s\"".formatted(row.get("name"), row.get("setting")))
            .toList();
    if (refused.isEmpty()) {
      writeHostRules(instance, accounts);
      refused =
          values.containsKey(PostgresParameters.HOST_RULES) ? refusedHostRules(session) : List.of();
    }
    if (!refused.isEmpty()) {
      SettingsFile.write(file, previous);
      writeHostRules(instance, accounts);
      throw PluginException.user("the server rejects " + String.join(", ", refused));
    }
    session.value("SELECT pg_reload_conf()");
  }

  private static List<String> refusedHostRules(PostgresSession session) throws SQLException {
    // A hostssl rule without a certificate has an error too, but the server loads it.
    return session
        .rows("SELECT error FROM pg_hba_file_rules WHERE error IS NOT NULL AND type IS NULL")
        .stream()
        .map(row -> "a rule of pg_hba: " + row.get("error"))
        .toList();
  }

  /**
   * The default of an unlisted setting is unknown, so an empty value removes its line. The server
   * then follows the rendered file, which {@link DerivedSettings.Reloader} makes it reread.
   */
  private static Map<String, String> merge(
      Instance instance, Map<String, String> live, Map<String, String> values) {
    var next = new TreeMap<>(live);
    next.putAll(values);
    OpenParameters.unlisted(PostgresParameters.of(instance.version()), values)
        .keySet()
        .forEach(name -> next.remove(name, ""));
    return next;
  }

  /**
   * Tries the libraries in one session first, so that no client is ever refused because of them.
   */
  private void refuseBrokenLibraries(Instance instance, Map<String, String> live)
      throws SQLException {
    var settings = new TreeMap<>(LIBRARY_DEFAULTS);
    settings.putAll(SettingsFile.read(PostgresLayout.of(instance).configuration()));
    settings.putAll(live);
    settings.keySet().retainAll(LIBRARY_DEFAULTS.keySet());
    try {
      PostgresSession.tryLogin(PostgresLogin.administrator(instance, accounts), settings, TIMEOUT);
    } catch (SQLException e) {
      if (!PostgresFailure.mayBeCausedByLibrary(e)) {
        throw e;
      }
      throw PluginException.user(
          "Every login would fail with %s: %s"
              .formatted(
                  settings.entrySet().stream()
                      .filter(
                          entry -> !entry.getValue().equals(LIBRARY_DEFAULTS.get(entry.getKey())))
                      .map(entry -> "%s \"%s\"".formatted(entry.getKey(), entry.getValue()))
                      .collect(Collectors.joining(" and ")),
                  PostgresFailure.message(e)));
    }
  }

  /**
   * Used when the server refuses UPM's sessions, perhaps because of the setting that is being
   * reverted. The server has already checked these values as part of the rendered configuration.
   */
  private void applyWithoutSession(Instance instance, Map<String, String> values) {
    Path file = PostgresLayout.of(instance).liveSettings();
    SettingsFile.write(file, merge(instance, SettingsFile.read(file), values));
    writeHostRules(instance, accounts);
    PostgresPrograms.of(instance).reload(processes);
  }

  /** Writes {@code pg_hba.conf} for the current settings. */
  public static void writeHostRules(Instance instance, Accounts accounts) {
    writeHostRules(instance, hostRules(instance, accounts));
  }

  /** Replaces {@code pg_hba.conf}. If a rule has a password, only the server's user can read it. */
  public static void writeHostRules(Instance instance, String text) {
    Path file = PostgresLayout.of(instance).hba();
    FileWork.run(
        "pg_hba.conf can't be written",
        () -> {
          if (HostRules.hasSecrets(currentSettings(instance))) {
            OwnerOnly.write(file, text.getBytes(StandardCharsets.UTF_8));
          } else {
            Directories.write(file, text);
          }
        });
  }

  static String hostRules(Instance instance, Accounts accounts) {
    List<String> lines =
        HostRules.lines(instance, currentSettings(instance), UpmAddresses.read(instance), accounts);
    return String.join("\n", lines) + "\n";
  }

  /** Returns the rendered settings, with the changes since the server started. */
  static Map<String, String> currentSettings(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var settings = new TreeMap<>(SettingsFile.read(layout.configuration()));
    settings.putAll(SettingsFile.read(layout.liveSettings()));
    return settings;
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var declared = new TreeMap<>(SettingsFile.read(layout.derivedSettings()));
    declared.putAll(readSettings(configuration));
    return new SettingsDrift(instance, declared)
        .messages(
            SettingsFile.read(layout.liveSettings()),
            SettingsFile.read(layout.data().resolve("postgresql.auto.conf")));
  }

  /** Returns the value of a setting that the rendered file doesn't contain. */
  private static String effectiveDefault(Instance instance, String name) {
    return SettingsFile.read(PostgresLayout.of(instance).derivedSettings())
        .getOrDefault(
            name,
            PostgresParameters.of(instance.version())
                .find(name)
                .map(Parameter::defaultValue)
                .orElse(""));
  }

  private static Map<String, String> readSettings(Path configuration) {
    var settings = new TreeMap<>(SettingsFile.read(configuration.resolve(PostgresLayout.MAIN)));
    // It has no effect on existing data.
    settings.remove(PostgresParameters.INIT_SQL);
    // The agent reads it for each run.
    settings.remove(CustomMetrics.PARAMETER);
    return settings;
  }
}
