package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a {@code zoo.cfg}; empty if the file doesn't exist. */
record ZooCfg(String text) {
  static final String CONNECTS_WITH_TLS = "sslQuorum";
  static final String ACCEPTS_BOTH = "portUnification";

  /** The settings for the next start, without those that are added at a start. */
  static ZooCfg rendered(Instance instance) {
    return read(instance.layout().config());
  }

  /** The server's own copy, with which it was last started. */
  static ZooCfg started(Instance instance) {
    return read(MemberDirectory.of(instance).path());
  }

  private static ZooCfg read(Path folder) {
    Path file = folder.resolve(ZookeeperConfig.MAIN);
    return new ZooCfg(
        FileWork.get(
            "the configuration can't be read",
            () -> Files.exists(file) ? Files.readString(file) : ""));
  }

  boolean isEmpty() {
    return text.isEmpty();
  }

  /** Returns the last value of a name, as the server does; empty if there is none. */
  String value(String name) {
    return text.lines()
        .filter(line -> line.startsWith(name + "="))
        .reduce((_, last) -> last)
        .map(line -> line.substring(name.length() + 1))
        .orElse("");
  }

  boolean isOn(String name) {
    return value(name).equals("true");
  }
}
