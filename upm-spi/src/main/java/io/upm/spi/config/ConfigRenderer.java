package io.upm.spi.config;

import io.upm.spi.Problem;
import java.util.List;

/**
 * Renders the configuration files of an instance from its parameters. It must be pure: no clock, no
 * randomness, no I/O.
 */
public interface ConfigRenderer {
  /** Returns the problems that prevent rendering, such as too little memory, or an empty list. */
  List<Problem> check(ConfigInput input);

  /**
   * Returns warnings about values that are allowed but likely to cause an outage, such as a log
   * that may outgrow its volume. Users see them when they apply a UnitSet. Called only if {@link
   * #check(ConfigInput)} found nothing.
   *
   * @param dataVolumeBytes the size of the data volume; 0 if it is unknown
   * @return one message for each, with the field, its value and the limit
   */
  default List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    return List.of();
  }

  /**
   * Renders all files. Called only if {@link #check(ConfigInput)} found nothing.
   *
   * @return at least one file; the first is the main one
   */
  List<ConfigFile> render(ConfigInput input);

  /**
   * Whether an instance's data is persistent across restarts. An instance without persistence, such
   * as a cache, starts empty if its volume was lost. Any other waits for a backup, or for its
   * user's confirmation.
   */
  default boolean keepsData(ConfigInput input) {
    return true;
  }
}
