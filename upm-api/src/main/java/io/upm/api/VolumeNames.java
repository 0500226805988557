package io.upm.api;

/** Names of the volumes in a Pod that the runtime puts there, and their mount points. */
public final class VolumeNames {
  /** Secret with the passwords. */
  public static final String SECRET = "secret";

  /** As in Pods of the former operator. */
  public static final String FORMER_SECRET = "unit-secret";

  /** Secret with the AES key of encrypted passwords. */
  public static final String CIPHER = "cipher";

  public static final String CIPHER_PATH = "/etc/upm/cipher";

  /** Secret with the engine's certificate. */
  public static final String CERTIFICATE = "certificate";

  public static final String CERTIFICATE_PATH = "/CERT_MOUNT";

  /** The mount point of the certificates of a cluster group. */
  public static final String GROUP_PATH = "/etc/upm/cluster-tls";

  public static final String AGENT = "upm-agent";
  public static final String AGENT_PATH = "/opt/upm";

  /** Where the init container sees that volume: its own tree is at the other path. */
  public static final String AGENT_TARGET = "/target";

  public static final String RUN = "upm-run";
  public static final String RUN_PATH = "/run/upm";
  public static final String TEMPORARY = "upm-tmp";
  public static final String TEMPORARY_PATH = "/tmp";
  public static final String TLS = "upm-tls";
  public static final String TLS_PATH = "/etc/upm/tls";
  public static final String INSTANCE = "upm-instance";
  public static final String INSTANCE_PATH = "/etc/upm/instance";

  private VolumeNames() {}

  static boolean isPassword(String volume) {
    return SECRET.equals(volume) || FORMER_SECRET.equals(volume) || CIPHER.equals(volume);
  }
}
