package io.upm.plugin.redis.client;

/**
 * How UPM reaches a server or Sentinel that accepts only TLS.
 *
 * @param port its TLS port; 0 if it has none
 * @param required whether it is known to accept only TLS. Otherwise the plain port is tried first
 */
public record TlsAccess(int port, boolean required) {
  public static final TlsAccess NONE = new TlsAccess(0, false);

  public static TlsAccess requiredAt(int port) {
    return new TlsAccess(port, true);
  }

  /** For a process that may accept only TLS. A Sentinel then uses its usual port. */
  public static TlsAccess possibleAt(int port) {
    return new TlsAccess(port, false);
  }
}
