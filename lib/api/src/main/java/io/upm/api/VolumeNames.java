package io.upm.api;

import java.util.Locale;

/** The names and mount paths of the volumes that the runtime adds to a Pod. */
public final class VolumeNames {
  /** The Secret with the passwords. */
  public static final String SECRET = "secret";

  /** The name of that volume in Pods of the legacy operator. */
  public static final String LEGACY_SECRET = "unit-secret";

  /** The Secret with the AES key for encrypted passwords. */
  public static final String CIPHER = "cipher";

  public static final String CIPHER_PATH = "/etc/upm/cipher";

  /** The Secret with the engine's certificate. */
  public static final String CERTIFICATE = "certificate";

  public static final String CERTIFICATE_PATH = "/CERT_MOUNT";

  /** The mount point of the certificates of a cluster group. */
  public static final String GROUP_PATH = "/etc/upm/cluster-tls";

  public static final String AGENT = "upm-agent";
  public static final String AGENT_PATH = "/opt/upm";

  /**
   * The init container mounts the volume here, because its image has the agent at the usual path.
   */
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
    return SECRET.equals(volume) || LEGACY_SECRET.equals(volume) || CIPHER.equals(volume);
  }

  /** Returns the mount path of a volume whose spec has none, such as {@code /DATA_MOUNT}. */
  public static String defaultMountPath(String volume) {
    return "/" + volume.toUpperCase(Locale.ROOT).replace('-', '_') + "_MOUNT";
  }
}
