package io.upm.plugin.kit;

import io.upm.spi.instance.Instance;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes a running server reload its {@link CertificateFiles} after they change. Call it with each
 * probe: it usually only checks one file's modification time. Thread-safe.
 */
public final class CertificateRenewal {
  private final InstantSource clock;
  private final Duration retryDelay;
  private final Loader loader;
  private @Nullable FileTime loaded;
  private @Nullable FileTime refused;
  private Instant retryAt = Instant.MIN;
  private Optional<String> loadFailure = Optional.empty();

  /** Loads certificate files into an engine. */
  @FunctionalInterface
  public interface Loader {
    /**
     * Makes the running server use the files.
     *
     * @return empty on success; otherwise the reason, in one sentence
     */
    Optional<String> load(Instance instance, CertificateFiles files);
  }

  /**
   * @param retryDelay the delay before rejected files are tried again; changed files are tried at
   *     once
   */
  public CertificateRenewal(InstantSource clock, Duration retryDelay, Loader loader) {
    this.clock = clock;
    this.retryDelay = retryDelay;
    this.loader = loader;
  }

  /**
   * Loads the files if they have changed or a retry is due.
   *
   * @return why the server doesn't use the current files; empty if it does, or if there are none
   */
  public synchronized Optional<String> refresh(Instance instance) {
    Optional<CertificateFiles> files = CertificateFiles.of(instance);
    FileTime written = files.flatMap(CertificateFiles::written).orElse(null);
    if (files.isEmpty() || written == null || written.equals(loaded)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    if (!written.equals(refused) || !now.isBefore(retryAt)) {
      loadFailure = loader.load(instance, files.get());
      if (loadFailure.isEmpty()) {
        loaded = written;
        LastGoodCertificate.update(instance);
      } else {
        refused = written;
        retryAt = now.plus(retryDelay);
      }
    }
    return loadFailure;
  }

  /** Makes the next {@link #refresh} load the files. Call it when a server starts without them. */
  public synchronized void forget() {
    loaded = null;
    refused = null;
  }
}
