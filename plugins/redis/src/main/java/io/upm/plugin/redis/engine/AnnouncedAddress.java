package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Preserves the address that a server was configured to announce across restarts. If it announced
 * its own address, Sentinels would count it as a second server. CONFIG REWRITE writes the address
 * to the server's start file.
 */
final class AnnouncedAddress {
  private static final String SETTINGS = "replica-announce-";

  /** A Sentinel that repoints a server gives it only an address, so the protocol has to match. */
  private static final String TLS = "tls-replication yes";

  private AnnouncedAddress() {}

  /** The lines to add to the start file. */
  static List<String> lines(Instance instance) throws IOException {
    boolean hasCertificate = CertificateFiles.of(instance).isPresent();
    return applies(instance)
        ? read(savedFile(instance)).stream()
            .filter(line -> hasCertificate || !line.equals(TLS))
            .toList()
        : List.of();
  }

  /** Saves the address on the data volume if it has changed. */
  static void persist(Instance instance) throws IOException {
    List<String> announced =
        applies(instance) ? read(RedisDataLayout.of(instance).start()) : List.of();
    if (!announced.isEmpty() && !announced.equals(read(savedFile(instance)))) {
      OwnerOnly.write(savedFile(instance), announced);
    }
  }

  private static boolean applies(Instance instance) {
    return instance.mode().equals(RedisEngine.REPLICATION_MODE);
  }

  private static Path savedFile(Instance instance) {
    return instance.layout().data().resolve("announced.conf");
  }

  private static List<String> read(Path file) throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream()
            .filter(line -> line.startsWith(SETTINGS) || line.equals(TLS))
            .toList()
        : List.of();
  }
}
