package io.upm.plugin.mysql.client;

import io.upm.plugin.kit.backup.Place;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses a GTID set in an action's parameters. */
public final class GtidParameter {
  public static final String EXPECTED =
      "a GTID set, as in 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-77";

  private GtidParameter() {}

  /**
   * Returns the set, or empty if the parameter is omitted.
   *
   * @throws io.upm.spi.PluginException of kind USER if the text is not a GTID set
   */
  public static Optional<GtidSet> of(String field, @Nullable String text) {
    try {
      return Optional.ofNullable(text).map(GtidSet::parse);
    } catch (IllegalArgumentException e) {
      throw Place.wrong(field, text, EXPECTED);
    }
  }
}
