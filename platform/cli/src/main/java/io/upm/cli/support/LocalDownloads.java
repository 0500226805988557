package io.upm.cli.support;

import io.upm.runtime.engine.PluginLoadCheck;
import io.upm.runtime.plugin.PluginVerifier;
import io.upm.runtime.plugin.VerifiedBuild;
import io.upm.runtime.plugin.source.Credentials;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginCache;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.PluginTrust;
import io.upm.runtime.plugin.source.SourceFetcher;
import io.upm.runtime.plugin.trust.SignatureVerifier;
import io.upm.runtime.plugin.trust.TckRule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Downloads and verifies plugins with the user's credentials. It runs none of their code. */
public final class LocalDownloads {
  private final PluginCache cache;
  private final PluginTrust trust;
  private final PluginVerifier verifier;

  /**
   * @param dockerConfig the result of {@link DockerConfig#read}
   */
  public LocalDownloads(
      Path directory, PluginTrust trust, String dockerConfig, InstantSource clock) {
    var signatures = new SignatureVerifier(trust.keys());
    this.cache = new PluginCache(directory, clock);
    this.trust = trust;
    this.verifier =
        new PluginVerifier(
            cache,
            new SourceFetcher(trust, (desired, where) -> Credentials.find(dockerConfig, where)),
            signatures,
            new PluginLoadCheck(directory.resolve("trial")),
            new TckRule(trust.tckPolicy(), signatures));
  }

  /**
   * Stores a zip in the directory, under its digest.
   *
   * @param digest the hexadecimal SHA-256 that it must have
   */
  public VerifiedBuild fetch(
      String id, String version, PluginSource source, Optional<String> digest)
      throws IOException, PluginRejectedException, InterruptedException {
    // Generation 0 skips the load check, which would run the plugin.
    var desired =
        new DesiredBuild(
            id,
            source,
            version,
            digest,
            /* pinned= */ false,
            trust.signaturePolicy(),
            Optional.empty(),
            /* generation= */ 0);
    return verifier.run(desired, (bytes, of) -> {});
  }

  public Optional<byte[]> signature(String digest) throws IOException {
    return cache.signature(digest);
  }
}
