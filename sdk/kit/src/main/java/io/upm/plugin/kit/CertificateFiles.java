package io.upm.plugin.kit;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * The TLS certificate files that a UnitSet mounts for its servers, from a Secret in cert-manager's
 * format. The files are replaced when the certificate is renewed.
 *
 * @param chain the certificate, followed by its issuers
 * @param key the private key
 * @param authority the CA certificate; empty if the Secret has none
 */
public record CertificateFiles(Path chain, Path key, Optional<Path> authority) {
  /** The name of the volume that holds the files. */
  private static final String VOLUME = "certificate";

  /** Returns the instance's certificate files, or empty if it has no certificate. */
  public static Optional<CertificateFiles> of(Instance instance) {
    return Optional.ofNullable(instance.layout().volumes().get(VOLUME))
        .map(directory ->
            new CertificateFiles(
                directory.resolve("tls.crt"),
                directory.resolve("tls.key"),
                Optional.of(directory.resolve("ca.crt")).filter(Files::exists)))
        .filter(files -> Files.exists(files.chain) && Files.exists(files.key));
  }

  /** Returns the modification time, or empty while the files are being replaced. */
  public Optional<FileTime> written() {
    try {
      return Optional.of(Files.getLastModifiedTime(chain));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
