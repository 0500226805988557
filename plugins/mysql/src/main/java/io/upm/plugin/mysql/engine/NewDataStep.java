package io.upm.plugin.mysql.engine;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;

/** Changes a new data directory before it is renamed into place. A failure discards it. */
@FunctionalInterface
public interface NewDataStep {
  /**
   * @param newData the initialized directory, which no server uses
   * @param staging a working directory
   */
  void run(Instance instance, Path newData, Path staging) throws IOException;
}
