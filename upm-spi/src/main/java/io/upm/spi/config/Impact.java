package io.upm.spi.config;

/** What is needed for a changed parameter to take effect. */
public enum Impact {
  /** The change is applied to the running engine. */
  DYNAMIC,
  /** The change takes effect when the engine is restarted. */
  RESTART,
  /** The value is fixed when the instance is initialized. */
  IMMUTABLE
}
