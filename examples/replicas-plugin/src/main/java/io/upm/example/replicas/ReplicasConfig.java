package io.upm.example.replicas;

import module java.base;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.*;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.Parameter.Range;
import io.upm.spi.instance.Instance;

/** Renders redis.conf. It doesn't name the primary, because that changes while the servers run. */
final class ReplicasConfig implements ConfigRenderer {
  static final String FILE = "redis.conf";

  /**
   * An address where nothing listens. A server starts as a replica of it, and so is read-only until
   * it gets a role.
   */
  static final String NO_PRIMARY = "127.0.0.1 1";

  /** The memory reserved for the agent and for Redis's own overhead. */
  private static final long OTHER_MEMORY = 128L << 20;

  static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(
          List.of(
              Parameter.named("appendfsync", ParameterType.ENUMERATION)
                  .range(Range.oneOf("always", "everysec", "no"))
                  .defaultValue("everysec")
                  .describe("When the append-only file is flushed to disk."),
              Parameter.named("maxclients", ParameterType.INTEGER)
                  .range(Range.between(10, 100_000))
                  .defaultValue("1000")
                  .describe("The maximum number of client connections.")));

  @Override
  public List<Problem> check(ConfigInput input) {
    return new ConfigCheck(input, ReplicasPlugin.MINIMUM).problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    var lines = new TreeMap<String, String>();
    PARAMETERS
        .all()
        .forEach(one ->
            lines.put(one.name(), input.parameters().getOrDefault(one.name(), one.defaultValue())));
    lines.put("port", "" + RedisServer.port(instance));
    lines.put("bind", "*");
    lines.put("dir", RedisServer.data(instance).toString());
    lines.put("appendonly", "yes");
    lines.put("save", "\"\"");
    lines.put("replicaof", NO_PRIMARY);
    lines.put("replica-announce-ip", instance.identity().host());
    lines.put("include", RedisServer.accounts(instance).toString());
    long memory = instance.limits().memoryBytes();
    if (memory > 0) {
      lines.put("maxmemory", "" + Math.max(16L << 20, memory - OTHER_MEMORY));
    }
    var text = new StringBuilder();
    lines.forEach((name, value) -> text.append(name).append(' ').append(value).append('\n'));
    return List.of(new ConfigFile(FILE, text.toString(), false));
  }
}
