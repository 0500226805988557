package io.upm.plugin.mysql.upgrade;

import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import java.util.List;

/** Reports what a check has found. */
final class Obstacles {
  /** The message must fit into a status. */
  private static final int MAX_LISTED = 15;

  private Obstacles() {}

  /**
   * @param found complete sentences, each with an object and its remedy
   * @throws PluginException of kind USER if there are any
   */
  static void requireNone(List<String> found, EngineVersion target) {
    if (found.isEmpty()) {
      return;
    }
    int listed = Math.min(found.size(), MAX_LISTED);
    String rest =
        listed == found.size()
            ? ""
            : " The next check lists the other %d.".formatted(found.size() - listed);
    throw PluginException.user(
        "The server is not ready for MySQL %s. %s%s"
            .formatted(target, String.join(" ", found.subList(0, listed)), rest));
  }
}
