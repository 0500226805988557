package io.upm.runtime.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.runtime.engine.PluginLoadCheck;
import io.upm.runtime.engine.PluginLoadCheck.Result;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.Fetcher;
import io.upm.runtime.plugin.source.PluginCache;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginRejectedException.Reason;
import io.upm.runtime.plugin.trust.SignatureVerifier;
import io.upm.runtime.plugin.trust.TckRule;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Fetches a build into the cache and verifies, in this order, its digest, signature, archive, id
 * and version, that it loads, and its TCK report. Active plugins are not affected.
 */
public final class PluginVerifier {
  private final PluginCache cache;
  private final Fetcher fetcher;
  private final SignatureVerifier signatures;
  private final PluginLoadCheck loadCheck;
  private final TckRule tck;

  public PluginVerifier(
      PluginCache cache,
      Fetcher fetcher,
      SignatureVerifier signatures,
      PluginLoadCheck loadCheck,
      TckRule tck) {
    this.cache = cache;
    this.fetcher = fetcher;
    this.signatures = signatures;
    this.loadCheck = loadCheck;
    this.tck = tck;
  }

  /**
   * Fetches and verifies a build. The source is read only if the build is not cached.
   *
   * @throws IOException if a retry may succeed
   * @throws PluginRejectedException if it cannot
   */
  public VerifiedBuild run(DesiredBuild desired, Fetcher.Progress progress)
      throws IOException, PluginRejectedException, InterruptedException {
    Optional<Path> cached =
        desired.digest().isPresent() ? cache.find(desired.digest().get()) : Optional.empty();
    return cached.isPresent()
        ? verifyCached(desired, cached.get())
        : downloadAndVerify(desired, progress);
  }

  private VerifiedBuild verifyCached(DesiredBuild desired, Path zip)
      throws IOException, PluginRejectedException, InterruptedException {
    Optional<byte[]> signature = cache.signature(desired.digest().orElseThrow());
    Optional<String> signedBy = signatures.check(desired, zip, signature);
    return inspect(desired, zip, signedBy);
  }

  private VerifiedBuild downloadAndVerify(DesiredBuild desired, Fetcher.Progress progress)
      throws IOException, PluginRejectedException, InterruptedException {
    try (PluginCache.Incoming incoming = cache.incoming()) {
      Optional<byte[]> signature;
      try (OutputStream into = new BufferedOutputStream(incoming.open(), 64 << 10)) {
        signature = fetcher.fetch(desired, into, progress);
      }
      checkDigest(desired, incoming.digest());
      Optional<String> signedBy = signatures.check(desired, incoming.file(), signature);
      // Validate before committing, so that the cache never contains an invalid archive.
      readArchive(desired, incoming.file());
      return inspect(desired, incoming.commit(signature), signedBy);
    }
  }

  private static void checkDigest(DesiredBuild desired, String digest)
      throws PluginRejectedException {
    if (desired.digest().isEmpty() || desired.digest().get().equals(digest)) {
      return;
    }
    throw new PluginRejectedException(
        Reason.DIGEST_MISMATCH,
        desired.pinned()
            ? ("%s is sha256:%s now but was sha256:%s when version %s was first fetched;"
                    + " set another version, or the new digest in spec.digest")
                .formatted(
                    desired.source().text(), digest, desired.digest().get(), desired.version())
            : "%s is sha256:%s, but spec.digest requires sha256:%s"
                .formatted(desired.source().text(), digest, desired.digest().get()));
  }

  private VerifiedBuild inspect(DesiredBuild desired, Path zip, Optional<String> signedBy)
      throws PluginRejectedException, InterruptedException {
    PluginArchive archive = readArchive(desired, zip);
    return new VerifiedBuild(archive, runLoadCheck(desired, archive), signedBy);
  }

  private static PluginArchive readArchive(DesiredBuild desired, Path zip)
      throws PluginRejectedException {
    PluginArchive archive;
    try {
      archive = PluginArchive.read(zip);
    } catch (PluginArchiveException e) {
      String file = String.valueOf(zip.getFileName());
      throw new PluginRejectedException(
          Reason.NOT_A_PLUGIN,
          String.valueOf(e.getMessage()).replace(file, desired.source().text()));
    }
    if (!archive.key().id().equals(desired.id())) {
      throw new PluginRejectedException(
          Reason.OTHER_PLUGIN,
          ("%s contains plugin \"%s\", but this Plugin is named \"%s\": the two must"
                  + " be the same")
              .formatted(desired.source().text(), archive.key().id(), desired.id()));
    }
    if (!archive.key().version().equals(desired.version())) {
      throw new PluginRejectedException(
          Reason.OTHER_VERSION,
          "%s contains version %s, but spec.version is %s"
              .formatted(desired.source().text(), archive.key().version(), desired.version()));
    }
    return archive;
  }

  private Optional<Result> runLoadCheck(DesiredBuild desired, PluginArchive archive)
      throws PluginRejectedException, InterruptedException {
    if (desired.wasInUse()) {
      return Optional.empty();
    }
    try {
      Result findings = loadCheck.run(archive);
      tck.check(desired, archive.tck(), findings.capabilities());
      return Optional.of(findings);
    } catch (PluginLoadCheck.Failure e) {
      throw new PluginRejectedException(
          e.incompatible() ? Reason.INCOMPATIBLE : Reason.LOAD_FAILED,
          String.valueOf(e.getMessage()));
    }
  }
}
