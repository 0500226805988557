package io.upm.plugin.mysql.config;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Derives a group's name and its members' addresses. */
final class GroupIdentity {
  private GroupIdentity() {}

  /**
   * Returns a UUID that all units of a set share. It depends only on the set's namespace and name.
   */
  static String name(Instance.Identity identity) {
    String set = "replication group %s/%s".formatted(identity.namespace(), identity.set());
    return UUID.nameUUIDFromBytes(set.getBytes(StandardCharsets.UTF_8)).toString();
  }

  static String address(Instance instance) {
    String host = instance.identity().host();
    String name = host.contains(":") ? "[" + host + "]" : host;
    return name + ":" + MysqlEngine.port(instance, MysqlEngine.GROUP);
  }
}
