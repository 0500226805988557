package com.example.memcached;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePluginContract;

class TckTest extends EnginePluginContract {
  @Override
  public EnginePlugin plugin() {
    return new MemcachedPlugin();
  }
}
