package com.example.memcached;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import java.util.List;

/** Memcached has no configuration file, so this renders its arguments. */
final class MemcachedConfig implements ConfigRenderer {
  static final String FILE = "arguments";

  /** For the agent, the connections and the hash table. */
  private static final int RESERVED_MIB = 160;

  @Override
  public List<Problem> check(ConfigInput input) {
    return new ConfigCheck(input, MemcachedPlugin.MINIMUM).problems();
  }

  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    long cacheMiB = Math.max(32, input.instance().limits().memoryMiB() - RESERVED_MIB);
    var text = new StringBuilder("--port=" + MemcachedLifecycle.port(input.instance()) + "\n");
    text.append("--memory-limit=" + cacheMiB + "\n");
    for (Parameter one : MemcachedPlugin.PARAMETERS.all()) {
      String value = input.parameters().getOrDefault(one.name(), one.defaultValue());
      text.append("--" + one.name() + "=" + value + "\n");
    }
    return List.of(new ConfigFile(FILE, text.toString(), /* secret= */ false));
  }
}
