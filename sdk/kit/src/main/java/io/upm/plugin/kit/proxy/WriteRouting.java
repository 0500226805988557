package io.upm.plugin.kit.proxy;

import java.time.Duration;

/** Where a proxy sends writes. */
public enum WriteRouting {
  /** To the server that was last chosen as the {@link ProxyTarget}. */
  PRIMARY,
  /** Nowhere: new statements wait in the proxy. */
  HELD,
  /** To the database's read-write Service, because a hold has timed out or no unit may serve. */
  SERVICE;

  /** After this time a proxy's agent ends a hold, so that no hold depends on the runtime. */
  public static final Duration HOLD_TIMEOUT = Duration.ofSeconds(25);
}
