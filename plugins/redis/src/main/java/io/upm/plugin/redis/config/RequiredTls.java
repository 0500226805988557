package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The parameter {@code require_tls}, which closes the plain port by rendering {@code port 0}. */
public final class RequiredTls {
  public static final String PARAMETER = "require_tls";

  private RequiredTls() {}

  static boolean isRequested(Map<String, String> parameters) {
    return parameters.getOrDefault(PARAMETER, "").strip().matches("(?i)on|yes|true|1");
  }

  /** Whether the instance's active configuration requires TLS. */
  public static boolean isActive(Instance instance) {
    return isIn(instance.layout().config());
  }

  public static boolean isIn(Path configuration) {
    return Files.exists(configuration.resolve(RedisDataLayout.FILE))
        && isIn(ConfFile.readFrom(configuration));
  }

  public static boolean isIn(ConfFile file) {
    return file.find("port").filter("0"::equals).isPresent();
  }

  /**
   * Whether the mode's peers connect to each other by themselves. Sentinels and the cluster bus use
   * TLS either for all their connections or for none.
   */
  static boolean appliesToPeers(String mode) {
    return RedisEngine.hasSentinels(mode) || RedisEngine.isCluster(mode);
  }

  /** Refuses a change that would split the units into two groups that can't reach each other. */
  public static void checkChange(Instance instance, Path candidate) {
    if (appliesToPeers(instance.mode())
        && Files.exists(RedisDataLayout.of(instance).configuration())
        && isActive(instance) != isIn(candidate)) {
      throw PluginException.user(
          ("spec.parameters.%s can't be changed in mode %s, because units with different values"
                  + " can't reach each other. Set it to %s again, or create a new UnitSet.")
              .formatted(PARAMETER, instance.mode(), isActive(instance) ? "on" : "off"));
    }
  }
}
