package io.upm.cli.support;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import javax.net.ssl.SSLContext;

/**
 * Prepares the first TLS handshake on another core, while the main thread parses the arguments and
 * the kubeconfig. Java keeps the parsed root certificates and its tables for the curve P-256.
 */
public final class TlsWarmUp {
  private TlsWarmUp() {}

  public static void start() {
    Thread.ofPlatform().daemon().name("tls-warm-up").start(TlsWarmUp::run);
  }

  private static void run() {
    try {
      SSLContext.getInstance("TLSv1.3").init(/* km= */ null, /* tm= */ null, /* random= */ null);
      var keys = KeyPairGenerator.getInstance("EC");
      keys.initialize(new ECGenParameterSpec("secp256r1"));
      keys.generateKeyPair();
    } catch (GeneralSecurityException e) {
      // If that matters, the handshake reports it.
    }
  }
}
