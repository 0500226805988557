package io.upm.plugin.redis.sentinel;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.plugin.redis.config.RequiredTls;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders a Sentinel's parameters. Its own configuration file combines them with its saved state.
 */
public final class SentinelConfig implements ConfigRenderer {
  /**
   * The file that a Sentinel includes at its start. It has no per-source options, which a Sentinel
   * rejects while it monitors no source.
   */
  public static final String START = "start.conf";

  /** The valid master names. Sentinels split their messages at commas and spaces. */
  public static final String NAME = "[A-Za-z0-9._-]{1,63}";

  public static final String NAME_REQUIREMENT =
      "up to 63 letters, digits, dots, dashes and underscores";

  @Override
  public List<Problem> check(ConfigInput input) {
    Map<String, String> settings = input.instance().settings();
    String name = SentinelEngine.masterName(settings);
    return new ConfigCheck(input, RedisEngine.MINIMUM)
        .require(
            !SentinelEngine.replication(settings).isEmpty(),
            "spec.env." + SentinelEngine.REPLICATION,
            "",
            "the name of the RedisReplication whose spec.sentinel lists these units")
        .require(name.matches(NAME), "spec.env." + SentinelEngine.MASTER, name, NAME_REQUIREMENT)
        .require(
            !RequiredTls.isOn(input.parameters(), PeerTls.PARAMETER),
            "spec.parameters." + PeerTls.PARAMETER,
            input.parameters().getOrDefault(PeerTls.PARAMETER, ""),
            "off, because only the Sentinels of a Redis UnitSet in the mode sentinel can use TLS")
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    var values = new TreeMap<>(SentinelParameters.options(input.parameters()));
    String level = "loglevel";
    values.put(level, input.parameters().getOrDefault(level, "notice"));
    if (input.parameters().containsKey(PeerTls.PARAMETER)) {
      values.put(PeerTls.PARAMETER, "no");
    }
    var text = new StringBuilder();
    values.forEach((name, value) -> text.append(name).append(' ').append(value).append('\n'));
    return List.of(
        new ConfigFile(RedisDataLayout.FILE, text.toString(), false),
        new ConfigFile(START, "%s %s\n".formatted(level, values.get(level)), false));
  }

  /**
   * A Sentinel that lost its state is configured again, and learns the rest from the other
   * Sentinels.
   */
  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }
}
