package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies changed values of the option file to the running server. */
final class LiveConfigUpdate {
  private static final String VARIABLES = "SHOW GLOBAL VARIABLES";

  private final ParameterCatalog catalog;
  private final OptionFile currentFile;
  private final AppliedValues applied;
  private final UnlistedVariables unlisted;
  private final MysqlSession session;

  /**
   * @param currentFile the previous option file, which has the values of all unchanged parameters
   * @param applied records the values that the server actually took
   */
  LiveConfigUpdate(
      ParameterCatalog catalog,
      OptionFile currentFile,
      AppliedValues applied,
      UnlistedVariables unlisted,
      MysqlSession session) {
    this.unlisted = unlisted;
    this.catalog = catalog;
    this.currentFile = currentFile;
    this.applied = applied;
    this.session = session;
  }

  /**
   * Applies all changes or none.
   *
   * @throws PluginException if the server rejects one
   */
  void apply(List<ParameterChange> changes) throws SQLException {
    Map<String, String> current = session.pairs(VARIABLES);
    var pending = new ArrayList<VariableChange>();
    var before = new LinkedHashMap<String, String>();
    var after = new LinkedHashMap<String, String>();
    for (ParameterChange change : changes) {
      Parameter parameter = catalog.find(change.name()).orElse(null);
      String now = current.get(VariableValues.variable(change.name()));
      // A variable of an unloaded plugin, or one that is fixed until a restart, changes only in the
      // file.
      if (parameter != null && now != null && !VariableValues.isFixed(parameter, now)) {
        String value =
            change.after().isEmpty()
                ? VariableValues.defaultValue(parameter)
                : OptionValue.read(change.after());
        pending.add(new VariableChange(parameter, now, value));
        before.put(change.name(), change.before());
        after.put(change.name(), change.after());
      } else if (parameter == null) {
        unlisted.toVariableChange(change, current).ifPresent(pending::add);
      }
    }
    try {
      new VariableChanges(session).applyAll(pending, (change, done) -> {});
    } catch (PluginException e) {
      // The server may also have rounded the previous values when they were restored.
      applied.add(
          before,
          pending.stream().collect(Collectors.toMap(VariableChange::name, VariableChange::before)));
      throw e;
    }
    Map<String, String> now = session.pairs(VARIABLES);
    Map<String, String> sideEffects = revertSideEffects(current, now, after.keySet());
    after.putAll(sideEffects);
    if (!sideEffects.values().stream().allMatch(String::isEmpty)) {
      now = session.pairs(VARIABLES);
    }
    recordApplied(after, now);
  }

  private void recordApplied(Map<String, String> after, Map<String, String> now) {
    applied.add(
        after,
        after.keySet().stream()
            .collect(
                Collectors.toMap(
                    name -> name, name -> now.getOrDefault(VariableValues.variable(name), ""))));
  }

  /**
   * Finds variables that changed as a side effect, as a collation does with its character set, and
   * resets those that are configured.
   *
   * @return their configured values by name; the empty string for those that aren't configured
   */
  private Map<String, String> revertSideEffects(
      Map<String, String> previous, Map<String, String> now, Set<String> requested)
      throws SQLException {
    var changed = new LinkedHashMap<String, String>();
    for (Parameter parameter : catalog.all()) {
      String variable = VariableValues.variable(parameter.name());
      if (parameter.impact() == Impact.DYNAMIC
          && !requested.contains(parameter.name())
          && !Objects.equals(previous.get(variable), now.get(variable))) {
        String configured = currentFile.find(parameter.name()).orElse("");
        changed.put(parameter.name(), configured);
        if (!configured.isEmpty()) {
          new VariableChange(parameter, "", OptionValue.read(configured)).apply(session);
        }
      }
    }
    return changed;
  }
}
