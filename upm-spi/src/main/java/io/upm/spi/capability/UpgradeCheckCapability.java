package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;

/**
 * The check of a running server's data before an upgrade. The host runs it before it stops a server
 * for another version or image: on the primary, or on each unit of a set without one.
 *
 * @see io.upm.spi.instance.EngineLifecycle#checkUpgrade
 */
public non-sealed interface UpgradeCheckCapability extends Capability {

  /**
   * Finds what would fail with the target version. It changes nothing, and may run beside any other
   * action.
   *
   * @param to a version that the engine serves
   * @return a message for the user if nothing prevents the upgrade
   * @throws io.upm.spi.PluginException of kind USER with each obstacle and its remedy
   */
  String check(EngineVersion to, ActionContext context);

  /** Gives a method reference this type, so that it fits into a list of capabilities. */
  static UpgradeCheckCapability of(UpgradeCheckCapability check) {
    return check;
  }

  @Override
  default Kind kind() {
    return Kind.UPGRADE_CHECK;
  }
}
