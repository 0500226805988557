package io.upm.plugin.kit;

import io.upm.plugin.kit.client.X509Certificates;
import io.upm.spi.instance.Instance;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * Converts a certificate to the PEM key store that Java servers read: one file with the chain and a
 * PKCS #8 key. cert-manager's keys usually have another format. The files are written to the
 * instance's run directory.
 */
public final class PemStore {
  public static final String KEYS = "keys.pem";
  public static final String TRUSTED = "trusted.pem";

  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private PemStore() {}

  /**
   * Writes the key store and the trust store.
   *
   * @return why the certificate can't be used, in which case the previous files stay; empty on
   *     success
   */
  public static Optional<String> write(Instance instance, CertificateFiles files) {
    try {
      String chain = Files.readString(files.chain());
      PublicKey publicKey = X509Certificates.parsePem(chain).getFirst().getPublicKey();
      byte[] key = pkcs8(Files.readString(files.key()), publicKey);
      checkPair(key, publicKey);
      Path run = instance.layout().run();
      // Some issuers leave ca.crt empty.
      String trusted = Files.readString(files.authority().orElse(files.chain()));
      OwnerOnly.update(run.resolve(TRUSTED), trusted.isBlank() ? chain : trusted);
      OwnerOnly.update(
          run.resolve(KEYS),
          "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n%s"
              .formatted(Base64.getMimeEncoder().encodeToString(key), chain));
      return Optional.empty();
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      return Optional.of(
          "the certificate can't be used: tls.crt and tls.key must be a matching RSA"
              + " or ECDSA pair in PEM, without a passphrase");
    }
  }

  /**
   * Returns the expiry time of the certificate that was written last, or empty if there is none.
   */
  public static Optional<Instant> ends(Instance instance) {
    return certificate(instance).map(certificate -> certificate.getNotAfter().toInstant());
  }

  /** Returns the certificate that was written last, or empty if there is none. */
  public static Optional<X509Certificate> certificate(Instance instance) {
    return X509Certificates.readPemOrNone(instance.layout().run().resolve(KEYS)).stream()
        .findFirst();
  }

  /** Whether a server can load this chain and key. Keys of rare algorithms are assumed to match. */
  public static boolean isUsablePair(String chain, String key) {
    try {
      PublicKey publicKey = X509Certificates.parsePem(chain).getFirst().getPublicKey();
      if (SIGNATURES.containsKey(publicKey.getAlgorithm())) {
        checkPair(pkcs8(key, publicKey), publicKey);
      }
      // OpenSSL refuses shorter keys at the security level that current distributions set.
      return !(publicKey instanceof RSAPublicKey rsa) || rsa.getModulus().bitLength() >= 2048;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  private static void checkPair(byte[] key, PublicKey publicKey) throws GeneralSecurityException {
    var signature =
        java.security.Signature.getInstance(
            SIGNATURES.getOrDefault(publicKey.getAlgorithm(), "SHA256withRSA"));
    signature.initSign(
        KeyFactory.getInstance(publicKey.getAlgorithm())
            .generatePrivate(new PKCS8EncodedKeySpec(key)));
    byte[] signed = signature.sign();
    signature.initVerify(publicKey);
    if (!signature.verify(signed)) {
      throw new GeneralSecurityException("the key doesn't match the certificate");
    }
  }

  /** Wraps a PKCS #1 or SEC 1 key in PKCS #8, with the algorithm of its public key (RFC 5208). */
  private static byte[] pkcs8(String pem, PublicKey publicKey) {
    byte[] key =
        Base64.getMimeDecoder()
            .decode(pem.replaceFirst("(?s).*?BEGIN [A-Z ]*PRIVATE KEY-+(.*?)-+END.*", "$1"));
    if (pem.contains("BEGIN PRIVATE KEY")) {
      return key;
    }
    byte[] info = publicKey.getEncoded();
    int algorithm = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
    var content = new ByteArrayOutputStream();
    content.writeBytes(new byte[] {2, 1, 0});
    content.write(info, algorithm, 2 + info[algorithm + 1]);
    content.writeBytes(der(OCTETS, key));
    return der(SEQUENCE, content.toByteArray());
  }

  private static byte[] der(int tag, byte[] content) {
    ByteBuffer out = ByteBuffer.allocate(4 + content.length).put((byte) tag);
    if (content.length > 0xff) {
      out.put((byte) 0x82).put((byte) (content.length >> 8));
    } else if (content.length > 0x7f) {
      out.put((byte) 0x81);
    }
    return Arrays.copyOf(out.put((byte) content.length).put(content).array(), out.position());
  }
}
