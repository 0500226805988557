package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lets Redis check the settings that the catalog doesn't list. Redis has no option for that, so
 * this starts a server with those settings and no port. It exits before it opens any data file, and
 * its message shows whether it has accepted them.
 */
record UnlistedSettingsCheck(ProcessRunner processes, RedisModules modules) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final String ACCEPTED = "Configured to not listen anywhere";
  private static final int REPORTED_LINES = 3;

  void run(Instance instance, Path candidate) {
    var lines = new ArrayList<String>();
    for (var setting : ConfFile.readFrom(candidate).settings().entrySet()) {
      if (RedisParameters.isUnlisted(setting.getKey(), instance.version())) {
        refuseUncheckedModuleSetting(instance, setting.getKey());
        lines.add(setting.getKey() + " " + ConfWord.of(setting.getValue()));
      }
    }
    if (lines.isEmpty()) {
      return;
    }
    lines.add("port 0");
    lines.addAll(RedisTls.linesForCheck(instance));
    lines.addAll(modules.linesForCheck(instance));
    String output =
        processes
            .run(
                new ProcessSpec(
                    List.of(RedisEdition.program(instance, "server"), "-"),
                    Map.of(),
                    instance.layout().run()),
                (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8),
                TIMEOUT)
            .output();
    if (!output.contains(ACCEPTED)) {
      throw PluginException.user("Redis refuses spec.parameters: " + lastLines(output));
    }
  }

  /** Redis 7 checks a name with a dot only after it has opened its ports. */
  private static void refuseUncheckedModuleSetting(Instance instance, String name) {
    if (name.contains(".") && !RedisEngine.loadsModules(instance)) {
      throw PluginException.user(
          "spec.parameters.%s is the setting of a module, but no module is loaded. Remove it, or set spec.env.%s."
              .formatted(name, RedisEngine.MODULES));
    }
  }

  private static String lastLines(String output) {
    List<String> lines = output.lines().filter(line -> !line.isBlank()).toList();
    return lines.stream()
        .skip(Math.max(0, lines.size() - REPORTED_LINES))
        .map(line -> line.replaceFirst("^\\d+:[A-Z] .*? [#*] +", ""))
        .collect(Collectors.joining(" | "));
  }
}
