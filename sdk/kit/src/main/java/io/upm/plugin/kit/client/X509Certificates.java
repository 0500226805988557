package io.upm.plugin.kit.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads certificates, and computes the fingerprints by which agents report them. */
public final class X509Certificates {
  /** The JDK's reader fails at a private key, which a PEM key store has before its chain. */
  private static final Pattern PEM_BLOCK =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*(-----END CERTIFICATE-----)?");

  private X509Certificates() {}

  /**
   * Returns the certificates of a PEM text in their order, and skips everything else.
   *
   * @throws CertificateException if there is none, or if one is damaged or cut short
   */
  public static List<X509Certificate> parsePem(String pem) throws CertificateException {
    var certificates = new ArrayList<X509Certificate>();
    for (MatchResult block : PEM_BLOCK.matcher(pem).results().toList()) {
      certificates.add(parse(block.group().getBytes(ISO_8859_1)));
    }
    if (certificates.isEmpty()) {
      throw new CertificateException("the text has no certificate in PEM");
    }
    return certificates;
  }

  /** Like {@link #parsePem}, for a file. */
  public static List<X509Certificate> readPem(Path file) throws IOException, CertificateException {
    // Comments between the certificates may have any encoding.
    return parsePem(Files.readString(file, ISO_8859_1));
  }

  /** A missing or damaged file has no certificates, so nothing is trusted because of it. */
  public static List<X509Certificate> readPemOrNone(Path file) {
    try {
      return readPem(file);
    } catch (IOException | CertificateException e) {
      return List.of();
    }
  }

  /** Returns the first certificate of a chain in DER or PEM. */
  public static X509Certificate parse(byte[] encoded) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }

  /**
   * Returns the SHA-256 digest of the public key, in hex. A TLS handshake proves that the server
   * has the matching private key.
   */
  public static String fingerprint(Certificate certificate) {
    try {
      byte[] key = certificate.getPublicKey().getEncoded();
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(key));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256.", e);
    }
  }
}
