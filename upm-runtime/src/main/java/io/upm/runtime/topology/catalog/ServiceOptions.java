package io.upm.runtime.topology.catalog;

import io.upm.spi.topology.Endpoint;
import java.util.List;

/**
 * The Services that a topology asks for.
 *
 * @param type the type of both Services
 * @param readOnly whether the plugin ever routes clients to read-only nodes
 * @param enabled whether it has any Service
 */
public record ServiceOptions(String type, boolean readOnly, boolean enabled, boolean standby) {
  /**
   * Returns the options of a standby of another cluster, where even a single node serves only
   * reads.
   */
  public ServiceOptions forStandby() {
    return new ServiceOptions(type, readOnly, enabled, true);
  }

  /** A single node is reached only through the read-write Service. */
  public boolean hasReadOnlyService(List<Endpoint> nodes) {
    return enabled && readOnly && (standby || nodes.size() > 1);
  }
}
