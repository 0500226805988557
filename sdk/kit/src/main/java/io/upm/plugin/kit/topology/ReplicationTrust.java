package io.upm.plugin.kit.topology;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides whether a replica verifies its source, from the facts of {@link PeerVerification}.
 *
 * <p>It does if both request verification, and share a Secret or a CA. That doesn't depend on their
 * agents being reachable. A working connection is not changed until both agents report that
 * verification will succeed.
 *
 * @param nodes the nodes with their agents' reports
 */
public record ReplicationTrust(List<Node> nodes) {
  /** No replica verifies its source. */
  public static final ReplicationTrust NONE = new ReplicationTrust(List.of());

  /** Such a path needs no quoting in a connection string. */
  private static final Pattern PLAIN_PATH = Pattern.compile("[\\w/.-]+");

  public ReplicationTrust {
    nodes = nodes.stream().filter(node -> !ReportedCas.ofNode(node).isEmpty()).toList();
  }

  /** Returns the file with which the replica has to verify the source, if it has to. */
  public Optional<String> caFile(String replica, String source) {
    return find(replica)
        .filter(node -> find(source).filter(other -> shareTrust(node, other)).isPresent())
        .flatMap(ReplicationTrust::mountedCaFile)
        .filter(PLAIN_PATH.asMatchPredicate());
  }

  /** The units of a set have no CA in common while a replaced one reaches them. */
  private static boolean shareTrust(Node replica, Node source) {
    Optional<NodeTls> own = replica.tls();
    Optional<NodeTls> other = source.tls();
    return (own.isPresent() && other.isPresent() && own.get().secret().equals(other.get().secret()))
        || !Collections.disjoint(ReportedCas.ofNode(replica), ReportedCas.ofNode(source));
  }

  private static Optional<String> mountedCaFile(Node node) {
    Optional<String> reported = node.fact(PeerVerification.CA_FILE);
    Optional<NodeTls> known = node.tls();
    return reported.isPresent() || known.isEmpty()
        ? reported
        : Optional.of(known.get().directory() + PeerVerification.CA_FILE_SUFFIX);
  }

  private boolean willSucceed(String replica, String source) {
    List<String> trusted = List.of(fact(replica, PeerVerification.CAS).orElse("").split(",", -1));
    return fact(source, PeerVerification.ISSUER).filter(trusted::contains).isPresent()
        && fact(source, PeerVerification.EXPIRED).isEmpty();
  }

  /**
   * Whether the replica has to be configured with the current {@link #caFile}.
   *
   * @param verifies whether UPM has configured it to verify its source
   * @param connected whether it is connected to its source
   */
  public boolean needsChange(String replica, String source, boolean verifies, boolean connected) {
    return caFile(replica, source).isPresent()
        ? !verifies && (!connected || willSucceed(replica, source))
        : verifies && !connected;
  }

  private Optional<String> fact(String server, String name) {
    return find(server).flatMap(node -> node.fact(name));
  }

  private Optional<Node> find(String server) {
    return nodes.stream().filter(node -> node.name().equals(server)).findFirst();
  }
}
