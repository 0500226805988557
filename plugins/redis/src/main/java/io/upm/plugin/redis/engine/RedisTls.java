package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Configures TLS with the UnitSet's certificate, on an additional port. Clients still log in with a
 * password and need no certificate. A renewed certificate is loaded without a restart.
 */
final class RedisTls {
  /**
   * The setting for the kind of address in cluster redirections. A certificate has DNS names but no
   * IP addresses, so a client that verifies it would fail after a redirection to an IP address.
   */
  private static final String ENDPOINT_TYPE = "cluster-preferred-endpoint-type";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Accounts accounts;

  /** Rejected files are tried again at the next probe. */
  private final CertificateRenewal renewal =
      new CertificateRenewal(InstantSource.system(), Duration.ZERO, this::load);

  private volatile String authorities = "";

  RedisTls(Accounts accounts) {
    this.accounts = accounts;
  }

  /** The TLS lines for the start file; empty without a certificate. */
  List<String> lines(Instance instance) {
    requireCertificate(instance, instance.layout().config());
    Optional<CertificateFiles> files = LastGoodCertificate.of(instance);
    if (files.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add("tls-port " + RedisEngine.tlsPort(instance));
    lines.addAll(certificateLines(files.get()));
    // The default certificate must not change the redirections of clients that don't use TLS.
    if (RedisEngine.isCluster(instance.mode())
        && (PeerTls.isActive(instance) || !CertificateAuthorities.isIssuedByUpm(files.get()))
        && ConfFile.readFrom(instance.layout().config()).find(ENDPOINT_TYPE).isEmpty()) {
      lines.add(ENDPOINT_TYPE + " hostname");
    }
    return lines;
  }

  /** The lines with which a Sentinel accepts only TLS, and uses it for its own connections. */
  static List<String> sentinelLines(Instance instance) {
    var lines =
        new ArrayList<>(List.of("port 0", "tls-port " + RedisEngine.sentinelPort(instance)));
    lines.addAll(linesForCheck(instance));
    return lines;
  }

  /** The lines with which Redis sets up TLS without opening a port. */
  static List<String> linesForCheck(Instance instance) {
    return LastGoodCertificate.of(instance).stream()
        .flatMap(files ->
            Stream.concat(Stream.of("tls-replication yes"), certificateLines(files).stream()))
        .toList();
  }

  private static List<String> certificateLines(CertificateFiles files) {
    var lines = new ArrayList<>(List.of("tls-auth-clients no"));
    settings(files).forEach((name, file) -> lines.add(name + " " + ConfWord.of(file)));
    return lines;
  }

  /**
   * Without a CA certificate, replicas and Sentinels can't connect to a server that requires TLS.
   */
  static void requireCertificate(Instance instance, Path configuration) {
    requireCertificate(
        instance,
        configuration,
        RedisEngine.replicates(instance.mode()) || RedisEngine.isCluster(instance.mode()));
  }

  static void requireCertificate(Instance instance, Path configuration, boolean hasPeers) {
    if (PeerTls.isIn(configuration)
        && LastGoodCertificate.of(instance)
            .filter(files -> !hasPeers || !CertificateAuthorities.digests(files).isEmpty())
            .isEmpty()) {
      throw PluginException.user(
          "require_tls and peer_tls need tls.crt, tls.key and ca.crt in the certificate's Secret."
              + " Add them, or set both to off in spec.parameters.");
    }
  }

  /** Adds the facts that the topology needs to connect to the server, and to attach replicas. */
  Health addFacts(Instance instance, Health health) {
    String digests = authorities;
    Health described =
        digests.isEmpty() ? health : health.withFact(RedisHealthFacts.AUTHORITIES, digests);
    described = PeerVerification.addFacts(instance, described, Instant.now());
    return PeerTls.isActive(instance) || offersTlsToRuntime(instance)
        ? described.withFact(
            RedisHealthFacts.REQUIRED_TLS_PORT, String.valueOf(RedisEngine.tlsPort(instance)))
        : described;
  }

  /**
   * A cluster member answers a TLS client with TLS ports, and a Sentinel has only one port. So in
   * those modes, the runtime connects as the peers do.
   */
  private static boolean offersTlsToRuntime(Instance instance) {
    try {
      return !PeerTls.isAllOrNothing(instance.mode())
          && Files.readAllLines(RedisDataLayout.of(instance).start())
              .contains("tls-port " + RedisEngine.tlsPort(instance));
    } catch (IOException notStarted) {
      return false;
    }
  }

  /** Makes the server reload the certificate if its files have changed. */
  Health refresh(Instance instance, Health health) {
    return renewal
        .refresh(instance)
        .map(reason -> health.withFact("certificate", "not loaded: " + reason))
        .map(refused -> LastGoodCertificate.advise(instance, refused))
        .orElse(health);
  }

  private Optional<String> load(Instance instance, CertificateFiles files) {
    var command = new ArrayList<>(List.of("CONFIG", "SET"));
    settings(files).forEach((name, file) -> command.addAll(List.of(name, file)));
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT)) {
      session.call(command.toArray(String[]::new));
      authorities = CertificateAuthorities.digests(files);
      return new SentinelCertificate(instance, accounts).renew();
    } catch (RedisFailure e) {
      return Optional.of(e.message());
    }
  }

  /** The file paths by setting. Without the CA certificate, replicas can't verify their source. */
  private static Map<String, String> settings(CertificateFiles files) {
    var settings = new LinkedHashMap<String, String>();
    settings.put("tls-cert-file", files.chain().toString());
    settings.put("tls-key-file", files.key().toString());
    files.authority().ifPresent(file -> settings.put("tls-ca-cert-file", file.toString()));
    return settings;
  }
}
