package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.kit.upgrade.TrialStart;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Checks on empty volumes that an image's server or Sentinel starts with an instance's files. */
final class RedisImageCheck {
  private static final ImageVersion VERSION =
      new ImageVersion(RedisEngine.DESCRIPTOR, NewerFormatFiles.VERSION_OUTPUT);

  private RedisImageCheck() {}

  static void run(Instance instance, ProcessRunner processes, EngineLifecycle lifecycle) {
    VERSION.check(
        instance,
        processes,
        new ProcessSpec(
            List.of(RedisEdition.program(instance, "server"), "--version"),
            Map.of(),
            instance.layout().run()));
    lifecycle.initialize(instance);
    ProcessSpec server = lifecycle.start(instance);
    // A server that is built without TLS doesn't know tls-port.
    List<String> noPorts =
        instance.layout().volumes().containsKey("certificate")
            ? List.of("port 0", "unixsocket \"\"", "tls-port 0")
            : List.of("port 0", "unixsocket \"\"");
    new TrialStart(UnlistedSettingsCheck.ACCEPTED, noPorts)
        .run(instance, processes, server, Path.of(server.command().get(1)));
  }
}
