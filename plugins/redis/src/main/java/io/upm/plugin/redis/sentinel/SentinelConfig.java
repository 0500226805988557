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
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    var values = new TreeMap<>(SentinelParameters.options(input.parameters()));
    String level = "loglevel";
    values.put(level, input.parameters().getOrDefault(level, "notice"));
    boolean usesTls = RequiredTls.isOn(input.parameters(), PeerTls.PARAMETER);
    if (usesTls) {
      values.put(PeerTls.PARAMETER, "yes");
    }
    var text = new StringBuilder();
    // As a comment, declining TLS changes no setting, and so needs no restart.
    if (!usesTls && input.parameters().containsKey(PeerTls.PARAMETER)) {
      text.append(
          "# %s is %s\n".formatted(PeerTls.PARAMETER, input.parameters().get(PeerTls.PARAMETER)));
    }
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
