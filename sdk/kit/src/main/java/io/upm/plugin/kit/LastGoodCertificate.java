package io.upm.plugin.kit;

import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a broken certificate Secret from stopping servers. All units of a set share that Secret, so
 * each keeps a copy of the last usable certificate and key on its data volume, and starts with it.
 */
public final class LastGoodCertificate {
  private static final String FOLDER = "last-good-certificate";
  private static final String CHAIN = "tls.crt";
  private static final String KEY = "tls.key";
  private static final String CA = "ca.crt";

  private LastGoodCertificate() {}

  /**
   * The files that a server should use: the Secret's if they are usable, which also updates the
   * copy, and otherwise the copy. Without a copy they are the Secret's, and the server decides.
   *
   * @return empty for an instance without a certificate
   */
  public static synchronized Optional<CertificateFiles> of(Instance instance) {
    return CertificateFiles.of(instance)
        .map(mounted -> {
          Path folder = folder(instance);
          Optional<Pair> usable = usable(mounted, folder);
          usable.ifPresent(pair -> save(pair, mounted, folder));
          boolean fallsBack =
              usable.isEmpty() && Pair.read(copy(folder)).filter(Pair::isUsable).isPresent();
          return fallsBack ? copy(folder) : mounted;
        });
  }

  /** Adds advice to the health of an instance while its Secret has an unusable certificate. */
  public static Health advise(Instance instance, Health health) {
    return CertificateFiles.of(instance)
        .filter(mounted -> usable(mounted, folder(instance)).isEmpty())
        .map(_ ->
            health.withFact(
                Health.ADVICE + "certificate",
                "The certificate's Secret can't be used, so the server keeps its previous certificate."
                    + " Set tls.crt and tls.key to a matching pair in PEM, without a passphrase"
                    + " (RSA: at least 2048 bits)"))
        .orElse(health);
  }

  /** Updates the copy after a renewal, if the engine keeps one. */
  static void update(Instance instance) {
    if (Files.exists(folder(instance))) {
      of(instance);
    }
  }

  private record Pair(String chain, String key) {
    static Optional<Pair> read(CertificateFiles files) {
      try {
        return Optional.of(new Pair(text(files.chain()), text(files.key())));
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    private static String text(Path file) throws IOException {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    boolean isUsable() {
      return PemStore.isUsablePair(chain, key);
    }

    @Override
    public String toString() {
      return "a certificate and its key";
    }
  }

  /** Probes call this every second, so a pair that equals the copy isn't verified again. */
  private static Optional<Pair> usable(CertificateFiles mounted, Path folder) {
    return Pair.read(mounted)
        .filter(pair -> Pair.read(copy(folder)).equals(Optional.of(pair)) || pair.isUsable());
  }

  private static void save(Pair pair, CertificateFiles mounted, Path folder) {
    try {
      OwnerOnly.update(folder.resolve(CHAIN), pair.chain());
      OwnerOnly.update(folder.resolve(KEY), pair.key());
      if (mounted.authority().isPresent()) {
        OwnerOnly.update(folder.resolve(CA), Files.readString(mounted.authority().get()));
      } else {
        Files.deleteIfExists(folder.resolve(CA));
      }
    } catch (IOException ignored) {
      // A full volume must not keep a server from using a good certificate.
    }
  }

  private static CertificateFiles copy(Path folder) {
    return new CertificateFiles(
        folder.resolve(CHAIN),
        folder.resolve(KEY),
        Optional.of(folder.resolve(CA)).filter(Files::exists));
  }

  private static Path folder(Instance instance) {
    return instance.layout().data().resolve(FOLDER);
  }
}
