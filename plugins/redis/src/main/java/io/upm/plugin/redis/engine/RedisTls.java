package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  RedisTls(Accounts accounts) {
    this.accounts = accounts;
  }

  /** The TLS lines for the start file; empty without a certificate. */
  List<String> lines(Instance instance) {
    Map<String, String> files =
        LastGoodCertificate.of(instance).map(RedisTls::settings).orElse(Map.of());
    if (files.isEmpty()) {
      return List.of();
    }
    var lines = new ArrayList<String>();
    lines.add("tls-port " + RedisEngine.tlsPort(instance));
    lines.add("tls-auth-clients no");
    files.forEach((name, file) -> lines.add(name + " " + ConfWord.of(file)));
    if (RedisEngine.isCluster(instance.mode())
        && ConfFile.readFrom(instance.layout().config()).find(ENDPOINT_TYPE).isEmpty()) {
      lines.add(ENDPOINT_TYPE + " hostname");
    }
    return lines;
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
      return Optional.empty();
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
