package io.upm.runtime.pki;

import java.time.Instant;

/**
 * A private key and its certificate, as PEM.
 *
 * @param certificate the certificate
 * @param privateKey the PKCS #8 key, which is never logged
 * @param caCertificate the CA's certificate
 * @param renewAfter when renewal is due, which is after two thirds of the validity period
 */
public record IssuedCertificate(
    String certificate, String privateKey, String caCertificate, Instant renewAfter) {
  @Override
  public String toString() {
    return "IssuedCertificate[renewAfter=" + renewAfter + "]";
  }
}
