package io.upm.link;

import java.io.IOException;

/**
 * The only way from the hub to a cluster. No request is ever repeated, so a write happens at most
 * once.
 */
public interface ClusterGateway {
  /**
   * Sends a request. The caller must close the response.
   *
   * @throws IOException if the cluster is unreachable; a write may then have happened or not
   */
  GatewayResponse send(GatewayRequest request) throws IOException;
}
