package io.upm.spi.topology;

import java.util.List;

/**
 * A spec record that itself provides what the runtime needs from every spec. Its {@link
 * TopologyManager} then doesn't have to implement the three methods of the same names. All are
 * pure.
 */
public interface TopologySpec {
  /** Returns the nodes that the spec names. */
  List<Endpoint> endpoints();

  /** Returns the passwords that its manager needs. */
  List<CredentialRef> credentials();

  /** Returns the type of the read-write and read-only Services, such as {@code ClusterIP}. */
  String serviceType();
}
