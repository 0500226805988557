package io.upm.plugin.redis.client;

import io.upm.plugin.kit.client.ReportedCas;

/**
 * How UPM reaches a server or Sentinel that accepts only TLS.
 *
 * @param port its TLS port; 0 if it has none
 * @param required whether only TLS may be used. Otherwise the plain port is tried first
 * @param cas the CAs with which a TLS connection verifies it
 */
public record TlsAccess(int port, boolean required, ReportedCas cas) {
  public static final TlsAccess NONE = new TlsAccess(0, false);

  public TlsAccess(int port, boolean required) {
    this(port, required, ReportedCas.NONE);
  }

  public TlsAccess verifiedWith(ReportedCas reported) {
    return new TlsAccess(port, required, reported);
  }

  public static TlsAccess requiredAt(int port) {
    return new TlsAccess(port, true);
  }

  /** For a process that may accept only TLS. A Sentinel then uses its usual port. */
  public static TlsAccess possibleAt(int port) {
    return new TlsAccess(port, false);
  }
}
