package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Renews the certificate of a Sentinel. It has no {@code CONFIG SET}, so it is shut down, and the
 * agent starts it again with its saved state. A server in the same Pod keeps running.
 */
record SentinelCertificate(Instance instance, Accounts accounts) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /**
   * Records the certificate that a starting Sentinel loads. The agent also prepares a start while
   * the Sentinel is running, so an existing record stays until {@link #renew} deletes it.
   */
  void recordStart() throws IOException {
    if (!Files.exists(record())) {
      OwnerOnly.update(record(), current());
    }
  }

  /** Returns why the Sentinel keeps its previous certificate, or empty if it doesn't. */
  Optional<String> renew() {
    try {
      if (Files.exists(record()) && !Files.readString(record()).equals(current())) {
        shutDown();
      }
      return Optional.empty();
    } catch (IOException | RedisFailure e) {
      return Optional.of("the Sentinel can't be restarted with it: " + e.getMessage());
    }
  }

  private void shutDown() throws RedisFailure, IOException {
    RedisLogin login =
        RedisLogin.administrator(instance, accounts).withPort(RedisEngine.sentinelPort(instance));
    try (RedisSession session = RedisSession.open(login, TIMEOUT)) {
      if (session.call("SENTINEL", "MASTERS").contains("failover_in_progress")) {
        throw new RedisFailure(RedisFailure.Kind.REFUSED, "it is performing a failover");
      }
      Files.delete(record());
      try {
        session.call("SHUTDOWN");
      } catch (RedisFailure expected) {
        // A Sentinel that shuts down closes the connection without a reply.
      }
    }
  }

  private String current() throws IOException {
    Optional<CertificateFiles> files = LastGoodCertificate.of(instance);
    return files.isEmpty()
        ? ""
        : Files.readString(files.get().chain()) + CertificateAuthorities.digests(files.get());
  }

  /** It is in the run directory, which ends with the container, as the Sentinel does. */
  private Path record() {
    return RedisDataLayout.of(instance).start().resolveSibling("sentinel-certificate");
  }
}
