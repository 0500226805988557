package io.upm.spi.action;

import io.upm.spi.instance.Instance;

/**
 * What a plugin does for the server of a Clone. Its restore must lock all copied logins other than
 * UPM's accounts, and remove the credentials of other servers. It must run no scheduled events,
 * jobs or subscriptions.
 */
public final class ClonedServer {
  /** The instance's setting that is {@code true} in a clone. */
  public static final String SETTING = "UPM_CLONE";

  /**
   * The parameter of the restore actions of an engine that can mask data. The script must run
   * before the data are put in place, and no value that it removes may remain in any file.
   */
  public static final String MASK = "mask";

  /** The description of that parameter. */
  public static final String MASK_DESCRIPTION =
      "Used by upm clone: the script that masks the data before their first start.";

  private ClonedServer() {}

  /** Whether the instance is the server of a Clone. */
  public static boolean isClone(Instance instance) {
    return Boolean.parseBoolean(instance.settings().get(SETTING));
  }
}
