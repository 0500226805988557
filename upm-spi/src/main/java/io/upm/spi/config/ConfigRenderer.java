package io.upm.spi.config;

import io.upm.spi.Problem;
import java.util.List;

/** Turns an instance and its parameters into files. Pure: no clock, no random, no I/O. */
public interface ConfigRenderer {
  /** What stands in the way of rendering, such as too little memory; empty when nothing does. */
  List<Problem> check(ConfigInput input);

  /**
   * Values that are allowed but likely to cause an outage, such as a log that may outgrow its
   * volume. Users see them when they apply a UnitSet. Called only when {@link #check(ConfigInput)}
   * found nothing.
   *
   * @param dataVolumeBytes size of the data volume; 0 when it is unknown
   * @return one message each, with the field, its value and the limit
   */
  default List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    return List.of();
  }

  /**
   * Renders all files. Called only when {@link #check(ConfigInput)} found nothing.
   *
   * @return at least one file; the first is the main one
   */
  List<ConfigFile> render(ConfigInput input);

  /**
   * Whether an instance has its data again after a restart. One that hasn't, such as a cache,
   * begins by itself when its volume was lost; any other waits for a backup, or for its user's
   * word.
   */
  default boolean keepsData(ConfigInput input) {
    return true;
  }
}
