package io.upm.plugin.redis.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;

/** Validates the names of declared users. */
final class UserName {
  static final String PATTERN = "(?!default$)[A-Za-z0-9_.@:$-]{1,128}";

  static final String REQUIREMENT =
      "1 to 128 letters, digits, _, ., @, :, $ and -, and not default, which the"
          + " UnitSet manages";

  private UserName() {}

  /**
   * Rejects a name that UPM uses.
   *
   * @throws PluginException of kind USER if it is one of UPM's own users
   */
  static void refuseReserved(Instance instance, String name) {
    if (name.equals("default")) {
      throw DeclaredUsers.own(name);
    }
    DeclaredUsers.refuseOwn(name, RedisEngine.DESCRIPTOR, instance);
  }
}
