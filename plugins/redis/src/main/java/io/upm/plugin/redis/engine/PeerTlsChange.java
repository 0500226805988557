package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Refuses to turn TLS between peers on or off while a server of the set runs with the other value.
 * The units would split into two groups that can't reach each other, and one would replace the
 * other's sources.
 */
record PeerTlsChange(Instance instance, Accounts accounts) {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Asks a running process whether it uses TLS for its peers. */
  @FunctionalInterface
  private interface TlsQuery {
    boolean usesTls(RedisSession session) throws RedisFailure;
  }

  /** Checks the configuration of a server. */
  void check(Path candidate) {
    if (PeerTls.isAllOrNothing(instance.mode())) {
      check(
          candidate,
          RedisEngine.port(instance),
          this::announcesTlsPort,
          "peer_tls and require_tls");
    }
  }

  /** Checks the configuration of a Sentinel that is a Unit of its own. */
  void checkSentinel(Path candidate) {
    check(
        candidate,
        RedisEngine.sentinelPort(instance),
        session -> session.tlsAccess().required(),
        PeerTls.PARAMETER);
  }

  private void check(Path candidate, int port, TlsQuery query, String parameters) {
    boolean desired = PeerTls.isIn(candidate);
    if (Files.notExists(RedisDataLayout.of(instance).configuration())
        || PeerTls.isActive(instance) == desired) {
      return;
    }
    RedisLogin own = RedisLogin.administrator(instance, accounts).withPort(port);
    RedisLogin verifying = own.verifyingTlsPeers(instance);
    Stream<RedisLogin> others =
        instance.peers().stream()
            .filter(peer -> !peer.unit().equals(instance.identity().unit()))
            .map(peer -> verifying.at(peer.host(), own.port()));
    if (Stream.concat(Stream.of(own), others)
        .anyMatch(server -> runsWithout(server, query, desired))) {
      throw PluginException.user(
          ("TLS between the units can't be turned %1$s while one of them runs, because they would"
                  + " no longer reach each other. Run \"upm stop %2$s\" and then \"upm start %2$s\","
                  + " or %3$s.")
              .formatted(
                  desired ? "on" : "off",
                  instance.identity().set(),
                  desired
                      ? "set %s to off in spec.parameters".formatted(parameters)
                      : "keep the certificate and set spec.parameters.peer_tls to on"));
    }
  }

  /** An import turns {@code tls-replication} off, so only the announced port shows the value. */
  private boolean announcesTlsPort(RedisSession session) throws RedisFailure {
    return session
        .pairs("CONFIG", "GET", "replica-announce-port")
        .containsValue(String.valueOf(RedisEngine.tlsPort(instance)));
  }

  private static boolean runsWithout(RedisLogin server, TlsQuery query, boolean desired) {
    try (RedisSession session = RedisSession.open(server, TIMEOUT)) {
      return desired != query.usesTls(session);
    } catch (RedisFailure e) {
      return e.kind() == RedisFailure.Kind.LOGIN || e.kind() == RedisFailure.Kind.REFUSED;
    }
  }
}
