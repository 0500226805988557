package io.upm.plugin.mysql.client;

import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;

/** Work that runs beside the server for as long as the lifecycle exists. */
public interface BackgroundWork extends AutoCloseable {
  /** Starts the work if needed, and adds its state to a live server's health. It doesn't block. */
  Health onProbe(Instance instance, Health health);

  @Override
  void close();
}
