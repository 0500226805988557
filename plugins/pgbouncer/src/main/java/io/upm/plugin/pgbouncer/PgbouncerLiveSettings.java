package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.plugin.kit.config.SettingChanges;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Changes the settings of both running poolers. */
record PgbouncerLiveSettings(PoolerControl control) implements LiveParameters {

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    return SettingChanges.between(
        PgbouncerConfig.catalog(instance.version()), read(before), read(after));
  }

  /** SET reports a value that PgBouncer can't use, while RELOAD names it only in the log. */
  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    PoolerFiles files = control.files(instance);
    Map<String, String> settings = PlainSettings.read(files.settings());
    ParameterCatalog catalog = PgbouncerConfig.catalog(instance.version());
    changes.forEach(change -> settings.put(change.name(), change.after()));
    settings
        .entrySet()
        .removeIf(one ->
            one.getValue().isEmpty()
                && catalog
                    .find(one.getKey())
                    .filter(known -> known.defaultValue().isEmpty())
                    .isPresent());
    Map<String, String> previous = PlainSettings.read(files.settings());
    List<ParameterChange> values =
        changes.stream().filter(one -> settings.containsKey(one.name())).toList();
    try {
      // RELOAD fails as a whole if the file has a name that PgBouncer doesn't know.
      set(instance, values.stream().filter(one -> !catalog.lists(one.name())).toList(), previous);
      loadOrRevert(instance, settings, values, previous);
      if (PgbouncerConfig.isSessionMode(settings) && !PgbouncerConfig.isSessionMode(previous)) {
        for (Pooler pooler : Pooler.values()) {
          control.console(instance, pooler).discardSharedSessions();
        }
      }
    } catch (IOException e) {
      throw PluginException.retryable("PgBouncer doesn't answer: " + e.getMessage(), e);
    }
  }

  /** The lock keeps a probe from reloading settings that are about to be reverted. */
  private void loadOrRevert(
      Instance instance,
      Map<String, String> settings,
      List<ParameterChange> values,
      Map<String, String> previous)
      throws IOException {
    synchronized (control) {
      try {
        load(instance, settings);
      } catch (ConsoleSession.RefusedException e) {
        // From 1.25 on, RELOAD fails for a bad value. SET usually finds out which one it is.
        set(instance, values, previous);
        load(instance, previous);
        throw PluginException.user("PgBouncer refuses the new parameters: " + e.getMessage(), e);
      }
      set(instance, values, previous);
    }
  }

  private void set(Instance instance, List<ParameterChange> changes, Map<String, String> previous)
      throws IOException {
    for (ParameterChange change : changes) {
      try {
        control
            .console(instance, Pooler.READ_WRITE)
            .run("SET %s = '%s'".formatted(change.name(), change.after().replace("'", "''")));
      } catch (ConsoleSession.RefusedException e) {
        load(instance, previous);
        throw PluginException.user(
            "PgBouncer refuses %s = \"%s\": %s"
                .formatted(change.name(), change.after(), e.getMessage()),
            e);
      }
    }
  }

  private void load(Instance instance, Map<String, String> settings) throws IOException {
    control.files(instance).writeSettings(settings);
    for (Pooler pooler : Pooler.values()) {
      control.console(instance, pooler).run("RELOAD");
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    Map<String, String> wanted = read(configuration);
    wanted.putAll(control.files(instance).serverVerification(wanted));
    var drift = new ArrayList<String>();
    for (Pooler pooler : Pooler.values()) {
      Map<String, String> actual =
          FileWork.get(
              "PgBouncer doesn't answer",
              () -> control.console(instance, pooler).pairs("SHOW CONFIG"));
      for (Parameter parameter : PgbouncerConfig.catalog(instance.version()).all()) {
        String value = actual.get(parameter.name());
        String configured = wanted.get(parameter.name());
        // Long times are shown rounded, with an exponent, and can't be compared.
        if (parameter.impact() == Impact.DYNAMIC
            && value != null
            && configured != null
            && parameter.check(value).isEmpty()
            && !parameter.same(value, configured)) {
          drift.add(
              "%s is \"%s\" in the %s pooler, and \"%s\" in the configuration. Run RELOAD in its admin console."
                  .formatted(parameter.name(), value, pooler.label(), configured));
        }
      }
    }
    return drift;
  }

  private static Map<String, String> read(Path directory) {
    return PlainSettings.read(directory.resolve(PgbouncerConfig.FILE));
  }
}
