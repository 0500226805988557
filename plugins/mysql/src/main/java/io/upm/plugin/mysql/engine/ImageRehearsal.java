package io.upm.plugin.mysql.engine;

import io.upm.spi.instance.Instance;

/** Checks in another image that an instance could start with it. */
public interface ImageRehearsal {
  /**
   * @param instance the instance as it will be after the upgrade, with empty volumes
   * @throws io.upm.spi.PluginException of kind USER with the obstacles and their remedies
   */
  void rehearse(Instance instance);
}
