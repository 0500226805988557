package io.upm.plugin.zookeeper;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a znode. */
final class ZookeeperSelfTestStatements {
  /** The client continues after an error, so its exit code says nothing about earlier rows. */
  private static final String CREATED = "Created /selftest/{row}";

  private ZookeeperSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(
        "create /selftest",
        new SelfTestProfile.Write("{rows}", "create /selftest/{row}", CREATED),
        "ls /selftest");
  }
}
