package io.upm.plugin.kit.topology;

import io.upm.plugin.kit.PeerVerification;
import io.upm.spi.topology.Node;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides whether a replica verifies its source, from the facts of {@link PeerVerification}.
 *
 * <p>Verification is enabled when both agents report that it will succeed. It is disabled only when
 * such a report is missing and the replica is disconnected. So a working connection is not
 * disturbed, and no certificate stops replication permanently.
 *
 * @param nodes the nodes with their agents' reports
 */
public record ReplicationTrust(List<Node> nodes) {
  /** No replica verifies its source. */
  public static final ReplicationTrust NONE = new ReplicationTrust(List.of());

  /** Such a path needs no quoting in a connection string. */
  private static final Pattern PLAIN_PATH = Pattern.compile("[\\w/.-]+");

  public ReplicationTrust {
    nodes = nodes.stream().filter(node -> node.fact(PeerVerification.CAS).isPresent()).toList();
  }

  /** Returns the file with which the replica can verify the source, or empty if it can't. */
  public Optional<String> caFile(String replica, String source) {
    List<String> trusted = List.of(fact(replica, PeerVerification.CAS).orElse("").split(",", -1));
    return fact(source, PeerVerification.ISSUER)
        .filter(
            issuer -> trusted.contains(issuer) && fact(source, PeerVerification.EXPIRED).isEmpty())
        .flatMap(_ -> fact(replica, PeerVerification.CA_FILE))
        .filter(PLAIN_PATH.asMatchPredicate());
  }

  /**
   * Whether the replica has to be configured with the current {@link #caFile}.
   *
   * @param verifies whether UPM has configured it to verify its source
   * @param connected whether it is connected to its source
   */
  public boolean needsChange(String replica, String source, boolean verifies, boolean connected) {
    return caFile(replica, source).isPresent() ? !verifies : verifies && !connected;
  }

  private Optional<String> fact(String server, String name) {
    return nodes.stream()
        .filter(node -> node.name().equals(server))
        .findFirst()
        .flatMap(node -> node.fact(name));
  }
}
