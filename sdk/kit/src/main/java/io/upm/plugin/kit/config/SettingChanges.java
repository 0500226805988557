package io.upm.plugin.kit.config;

import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.LiveParameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Computes the result of {@link LiveParameters#changes} from the settings of two configuration
 * files. A changed setting that isn't in the catalog requires a restart.
 */
public final class SettingChanges {
  private SettingChanges() {}

  /** Compares two values of a parameter the way the engine does. */
  @FunctionalInterface
  public interface Meaning {
    /**
     * Returns the impact of a change, usually {@link Parameter#impact()}. It is called only for
     * settings that differ. A value is empty if its file lacks the setting.
     *
     * @return empty if both values are equivalent
     */
    Optional<Impact> of(Parameter parameter, Optional<String> before, Optional<String> after);
  }

  /** Treats every difference as a change. Use it for files whose values are normalized. */
  public static List<ParameterChange> between(
      ParameterCatalog catalog, Map<String, String> before, Map<String, String> after) {
    return between(catalog, before, after, (known, one, other) -> Optional.of(known.impact()));
  }

  /** Returns the changes, sorted by name. A missing setting is given as the empty string. */
  public static List<ParameterChange> between(
      ParameterCatalog catalog,
      Map<String, String> before,
      Map<String, String> after,
      Meaning meaning) {
    var names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    var changes = new ArrayList<ParameterChange>();
    for (String name : names) {
      Optional<String> one = Optional.ofNullable(before.get(name));
      Optional<String> other = Optional.ofNullable(after.get(name));
      if (!one.equals(other)) {
        catalog
            .find(name)
            .map(parameter -> meaning.of(parameter, one, other))
            .orElse(Optional.of(Impact.RESTART))
            .map(impact -> new ParameterChange(name, one.orElse(""), other.orElse(""), impact))
            .ifPresent(changes::add);
      }
    }
    return changes;
  }
}
