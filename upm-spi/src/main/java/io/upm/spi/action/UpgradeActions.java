package io.upm.spi.action;

/**
 * The actions with which an engine checks an upgrade against its live data. Both are optional, need
 * a running engine, and have the parameter {@link #VERSION}.
 *
 * @see io.upm.spi.instance.EngineLifecycle#checkUpgrade
 */
public final class UpgradeActions {
  /**
   * Finds what would fail with the target version, such as accounts with a removed authentication
   * method. It changes nothing, and may run beside any other action. The host runs it before it
   * stops a server for another version or image: on the primary, or on each unit of a set without
   * one.
   *
   * <p>It fails with a {@link io.upm.spi.PluginException} of kind USER that names each obstacle and
   * its remedy. The message of its result is shown to the user too.
   */
  public static final String CHECK = "check-upgrade";

  /**
   * Prepares a primary's data for an upgrade that {@link io.upm.spi.EnginePlugin#versionObstacle}
   * refuses otherwise: see {@link io.upm.spi.instance.Health#PREPARED_FOR}. If an engine has this
   * action, users can check such an upgrade before they prepare it.
   */
  public static final String PREPARE = "prepare-upgrade";

  /** The parameter with the target version, in the form of {@code spec.version}. */
  public static final String VERSION = "version";

  /**
   * An optional value in the result of {@link #PREPARE}: a sentence about what the upgrade has to
   * rebuild. A rehearsal reports it.
   */
  public static final String REBUILDS = "rebuilds";

  private UpgradeActions() {}
}
