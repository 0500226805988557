package io.upm.testkit.capability;

import io.upm.testkit.engine.TestUnit;
import java.util.Map;

/**
 * What the contract of the import needs. Its source is a server of the same plugin, which {@link
 * #prepare} has prepared. Its target is a new, empty server.
 */
public interface ImportWorkload extends Workload {
  /**
   * Creates on both servers what the import needs, such as users. Each gets the password {@link
   * TestUnit#PASSWORD}.
   *
   * @return the {@link io.upm.spi.capability.ImportParameters} by name, at least {@code user}. The
   *     contract has defaults for the id, the address, TLS and the pause
   */
  Map<String, ?> prepareImport(TestUnit source, TestUnit target) throws Exception;

  /**
   * Describes all that an import could leave on its source, such as replication slots, users and
   * settings, but not the records. After an abort, the description must be equal again.
   */
  Object describeSource(TestUnit source) throws Exception;
}
