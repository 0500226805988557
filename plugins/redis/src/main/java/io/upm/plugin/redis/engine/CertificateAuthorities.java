package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.redis.account.AclFile;
import io.upm.spi.Password;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Reads which CAs a unit's certificate comes from. */
final class CertificateAuthorities {
  private static final int DIGEST_LENGTH = 16;

  /** The subject of the CAs that UPM creates. */
  private static final String UPM = "CN=UPM";

  private CertificateAuthorities() {}

  /** Returns a digest of each key in {@code ca.crt}, separated by commas. */
  static String digests(CertificateFiles files) {
    return files.authority().map(CertificateAuthorities::read).orElse(List.of()).stream()
        .map(one -> Base64.getEncoder().encodeToString(one.getPublicKey().getEncoded()))
        .map(key -> AclFile.digest(Password.of(key)).substring(0, DIGEST_LENGTH))
        .distinct()
        .collect(Collectors.joining(","));
  }

  /** Whether this is the certificate that a new set gets without asking for it. */
  static boolean isIssuedByUpm(CertificateFiles files) {
    return read(files.chain()).stream()
        .anyMatch(one -> one.getIssuerX500Principal().getName().equals(UPM));
  }

  private static List<X509Certificate> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (IOException | CertificateException e) {
      // The server reports files that it can't load.
      return List.of();
    }
  }
}
