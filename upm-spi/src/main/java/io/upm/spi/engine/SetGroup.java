package io.upm.spi.engine;

import java.util.Objects;

/**
 * A cluster that spans several UnitSets of a namespace, as seen from one of them.
 *
 * <p>The host keeps a CA for each group, and mounts a Secret with certificates and tokens in each
 * set's Pods as the volume {@value #VOLUME}. It has {@code ca.crt}, {@code tls.crt} and {@code
 * tls.key}, which is in PKCS #8. The host renews them. It also restarts the units of one member set
 * at a time, and upgrades the sets in their order. A set's disruption budget allows no eviction
 * while its topology needs a unit.
 *
 * @param name the cluster's name, which all its sets share; a DNS label
 * @param role this set's role in the cluster
 * @param upgradeOrder this set gets a new version only after all sets with a lower number have it
 */
public record SetGroup(String name, Role role, int upgradeOrder) {
  public static final String VOLUME = "upm-cluster-tls";

  /** The name of that Secret is the UnitSet's name with this suffix. */
  public static final String SECRET_SUFFIX = "-cluster-tls";

  /** The common name in the certificates of members. */
  public static final String MEMBER_NAME = "upm-node";

  /** The common name in the certificate of {@link #OPERATOR}. */
  public static final String OPERATOR_NAME = "upm-operator";

  /**
   * The key with the identity that the plugin administers the cluster with. Only members have it.
   * It is one line, so that a topology can read it as a credential. Commas separate a random token,
   * the CA's certificate, a client certificate and its key. The last three are DER in base64.
   */
  public static final String OPERATOR = "operator";

  /** The key with a random token that members and clients share. */
  public static final String CLIENT_TOKEN = "client-token";

  /** The key that lists the member sets. Each line has a name, a space and the upgrade order. */
  public static final String MEMBERS = "members";

  /** A set's role in the cluster. */
  public enum Role {
    /** Its certificate identifies it to other members, as a server and as a client. */
    MEMBER,
    /** It uses the cluster. Its certificate is only valid for a server. */
    CLIENT
  }

  public SetGroup {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(role, "role");
  }
}
