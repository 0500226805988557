package io.upm.plugin.kit;

import io.upm.spi.instance.Instance;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Has a running server load its {@link CertificateFiles} when they are others than it was given
 * last. Made to be called with each probe: as a rule it only looks at the time of a file. Safe for
 * concurrent use.
 */
public final class CertificateRenewal {
  private final InstantSource clock;
  private final Duration pause;
  private final Loader loader;
  private @Nullable FileTime loaded;
  private @Nullable FileTime refused;
  private Instant again = Instant.MIN;
  private Optional<String> why = Optional.empty();

  /** How an engine is given the files. */
  @FunctionalInterface
  public interface Loader {
    /**
     * Has the running server use them.
     *
     * @return empty when the server uses them now; otherwise why not, in one sentence
     */
    Optional<String> load(Instance instance, CertificateFiles files);
  }

  /**
   * @param pause until files that were not loaded are offered again; other ones are at once
   */
  public CertificateRenewal(InstantSource clock, Duration pause, Loader loader) {
    this.clock = clock;
    this.pause = pause;
    this.loader = loader;
  }

  /**
   * Loads the files if that is due.
   *
   * @return why the server doesn't use the present ones; empty when it does, or there are none
   */
  public synchronized Optional<String> refresh(Instance instance) {
    Optional<CertificateFiles> files = CertificateFiles.of(instance);
    FileTime written = files.flatMap(CertificateFiles::written).orElse(null);
    if (files.isEmpty() || written == null || written.equals(loaded)) {
      return Optional.empty();
    }
    Instant now = clock.instant();
    if (!written.equals(refused) || !now.isBefore(again)) {
      why = loader.load(instance, files.get());
      if (why.isEmpty()) {
        loaded = written;
        LastGoodCertificate.update(instance);
      } else {
        refused = written;
        again = now.plus(pause);
      }
    }
    return why;
  }

  /** For a server that starts without them: the next {@link #refresh} loads the files. */
  public synchronized void forget() {
    loaded = null;
    refused = null;
  }
}
