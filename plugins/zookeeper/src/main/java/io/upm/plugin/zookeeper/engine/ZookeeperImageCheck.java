package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.kit.upgrade.TrialStart;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks that an image's ZooKeeper runs with a member's JVM options, and accepts its settings. */
final class ZookeeperImageCheck {
  private static final ImageVersion VERSION =
      new ImageVersion(ZookeeperEngine.DESCRIPTOR, Pattern.compile("version (\\d+\\.\\d+\\.\\d+)"));

  private ZookeeperImageCheck() {}

  static void run(Instance instance, ProcessRunner processes) {
    VERSION.check(
        instance, processes, java(instance, "org.apache.zookeeper.version.VersionInfoMain"));
    Path empty = instance.layout().run().resolve("trial");
    Path file = empty.resolve(ZookeeperConfig.MAIN);
    FileWork.run(
        "the configuration check can't be prepared",
        () -> {
          Files.createDirectories(empty);
          Files.writeString(file, ZooCfg.rendered(instance).text());
        });
    // The server looks for its id after it has parsed all settings.
    new TrialStart(
            "myid file is missing", List.of("dataDir=" + empty, "server.1=127.0.0.1:2888:3888"))
        .run(
            instance,
            processes,
            java(instance, "org.apache.zookeeper.server.quorum.QuorumPeerMain", file.toString()),
            file);
  }

  /** The check has less memory than the server. */
  private static ProcessSpec java(Instance instance, String... mainClassAndArguments) {
    return ZookeeperConfig.java(
        instance,
        Stream.concat(
                Stream.of("-Xms16m", "-Xmx128m", "-XX:TieredStopAtLevel=1"),
                Stream.of(mainClassAndArguments))
            .toArray(String[]::new));
  }
}
