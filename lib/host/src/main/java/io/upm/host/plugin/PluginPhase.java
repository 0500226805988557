package io.upm.host.plugin;

/** The lifecycle phase of a plugin. */
public enum PluginPhase {
  /** Its archive was found. */
  RESOLVED,
  /** Its archive was read and is valid. */
  VERIFIED,
  /** It accepts calls. */
  ACTIVE,
  /** It rejects new calls, while running calls continue. */
  DRAINING,
  /** Its class loader is closed. */
  UNLOADED,
  /** Its class loader was garbage collected. */
  RECLAIMED,
  /** Its class loader was not collected in time, so something still refers to it. */
  LEAKED
}
