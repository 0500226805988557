package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.plugin.redis.account.AclFile;
import io.upm.spi.Password;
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
    return files.authority().map(X509Certificates::readPemOrNone).orElse(List.of()).stream()
        .map(one -> Base64.getEncoder().encodeToString(one.getPublicKey().getEncoded()))
        .map(key -> AclFile.digest(Password.of(key)).substring(0, DIGEST_LENGTH))
        .distinct()
        .collect(Collectors.joining(","));
  }

  /** Whether this is the certificate that a new set gets without asking for it. */
  static boolean isIssuedByUpm(CertificateFiles files) {
    return X509Certificates.readPemOrNone(files.chain()).stream()
        .anyMatch(one -> one.getIssuerX500Principal().getName().equals(UPM));
  }
}
