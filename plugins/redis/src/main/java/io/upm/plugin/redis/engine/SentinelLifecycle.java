package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.CertificateFiles;
import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.account.AclUpgrade;
import io.upm.plugin.redis.account.RedisLivePasswords;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisKeptSession;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.config.PeerTls;
import io.upm.plugin.redis.metric.SentinelMetrics;
import io.upm.plugin.redis.sentinel.LiveSentinelOptions;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;

/** Starts, stops and probes a Sentinel that runs as its own Unit. */
public final class SentinelLifecycle implements EngineLifecycle {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Accounts accounts;
  private final ProcessRunner processes;
  private final AclUpgrade aclUpgrade;
  private final RedisKeptSession session;
  private final SentinelMetrics metrics;
  private final CertificateRenewal renewal =
      new CertificateRenewal(InstantSource.system(), Duration.ZERO, this::loadCertificate);
  private volatile String authorities = "";

  public SentinelLifecycle(Accounts accounts, ProcessRunner processes) {
    this.processes = processes;
    this.accounts = accounts;
    this.session = new RedisKeptSession(accounts, RedisEngine::sentinelPort);
    this.aclUpgrade = new AclUpgrade(accounts);
    this.metrics = new SentinelMetrics(accounts);
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(RedisDataLayout.of(instance).sentinel());
  }

  @Override
  public void initialize(Instance instance) {
    RedisLogin.administrator(instance, accounts);
    FileWork.run(
        "the Sentinel's directory can't be created",
        () -> OwnerOnly.directory(RedisDataLayout.of(instance).sentinel()));
  }

  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    RedisTls.requireCertificate(instance, candidate, /* hasPeers= */ true);
    new PeerTlsChange(instance, accounts).checkSentinel(candidate);
    return Optional.empty();
  }

  @Override
  public ProcessSpec start(Instance instance) {
    aclUpgrade.onSentinelStart();
    return new SentinelProcess(instance, accounts).startStandalone();
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    RedisImageCheck.run(instance, processes, this);
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(ImageRequirement.program(RedisEdition.program(instance, "server")));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  /**
   * A Sentinel is ready when it monitors a source and has discovered another Sentinel. The source's
   * health doesn't matter, because clients need Sentinels most when the source is down.
   */
  @Override
  public Health probe(Instance instance) {
    Health health = aclUpgrade.onSentinelProbe(instance, readHealth(instance));
    return PeerTls.isActive(instance) ? withTls(instance, health) : health;
  }

  /** A Sentinel that isn't ready may be waiting for the servers' CA, so it is renewed too. */
  private Health withTls(Instance instance, Health health) {
    Optional<String> failure = health.alive() ? renewal.refresh(instance) : Optional.empty();
    Health described =
        failure
            .map(reason -> health.withFact("certificate", "not loaded: " + reason))
            .orElse(health)
            .withFact(RedisHealthFacts.AUTHORITIES, authorities)
            .withFact(
                RedisHealthFacts.REQUIRED_TLS_PORT,
                String.valueOf(RedisEngine.sentinelPort(instance)));
    return PeerVerification.addFacts(
        instance, LastGoodCertificate.advise(instance, described), Instant.now());
  }

  private Optional<String> loadCertificate(Instance instance, CertificateFiles files) {
    Optional<String> failure = new SentinelCertificate(instance, accounts).renew();
    if (failure.isEmpty()) {
      authorities = CertificateAuthorities.digests(LastGoodCertificate.of(instance).orElse(files));
    }
    return failure;
  }

  private Health readHealth(Instance instance) {
    try {
      RedisInfo info = session.info(instance, TIMEOUT);
      return SentinelMetrics.monitoredMasters(info)
          .findFirst()
          .map(master -> healthOf(instance, master))
          .orElseGet(() ->
              Health.notReady(
                  "it monitors no source: spec.sentinel of RedisReplication %s must list %s"
                      .formatted(
                          SentinelEngine.replication(instance.settings()),
                          instance.identity().unit())))
          .withFact(Health.RUNNING_VERSION, info.version())
          .withFact(RedisHealthFacts.RUN_ID, info.get("run_id"));
    } catch (RedisFailure e) {
      return RedisProbe.healthOnFailure(e);
    }
  }

  private static Health healthOf(Instance instance, Matcher master) {
    String sentinelCount = master.group("sentinels");
    boolean ready = Integer.parseInt(sentinelCount) >= Math.min(2, instance.peers().size());
    return new Health(
        true,
        ready,
        "",
        ready ? "" : "it has not discovered another Sentinel yet",
        // A change in any of these facts triggers a reconciliation of the RedisReplication.
        Map.of(
            "source", master.group("address"),
            "sourceStatus", master.group("status"),
            "replicas", master.group("replicas"),
            "sentinels", sentinelCount),
        Map.of());
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new LiveSentinelOptions(accounts));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(new RedisLivePasswords(accounts).ofSentinel());
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(metrics);
  }

  @Override
  public void close() {
    session.close();
    metrics.close();
  }
}
