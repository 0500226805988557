package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.CertificateRenewal;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.kit.proxy.BackendCaFile;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Starts, stops and probes ProxySQL. */
public final class ProxysqlLifecycle implements EngineLifecycle, LiveAccounts {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final AgentContext context;
  private final LocalAdmin local = new LocalAdmin();
  private final ProxysqlProbe probe;
  private final CertificateRenewal renewal;

  public ProxysqlLifecycle(AgentContext context) {
    this.context = context;
    this.probe = new ProxysqlProbe(context);
    this.renewal =
        new CertificateRenewal(
            context.clock(), Duration.ofMinutes(1), (instance, _) -> reloadCertificate(instance));
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.exists(new ProxysqlFiles(instance).agentPasswordFile());
  }

  @Override
  public void initialize(Instance instance) {
    new ProxysqlFiles(instance).create();
  }

  @Override
  public ProcessSpec start(Instance instance) {
    var files = new ProxysqlFiles(instance);
    files.create();
    files.installCertificate();
    UnlistedSettings.forget(instance);
    Path configuration = files.writeStartConfiguration(context.accounts());
    // --reload prefers the file's variables, and keeps the saved servers, users and rules.
    return new ProcessSpec(
        List.of(
            "proxysql",
            "--foreground",
            "--reload",
            "--no-version-check",
            "--config",
            configuration.toString(),
            "--datadir",
            files.directory().toString()),
        Map.of(),
        files.directory());
  }

  /** ProxySQL has no option that checks a configuration, so only its version is checked. */
  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    new ImageVersion(
            ProxysqlEngine.DESCRIPTOR, Pattern.compile("ProxySQL version (\\d+\\.\\d+\\.\\d+)"))
        .check(
            instance,
            context.processes(),
            new ProcessSpec(List.of("proxysql", "--version"), Map.of(), instance.layout().run()));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(ImageRequirement.program("proxysql"));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(
        StopRequest.Signal.TERM, budget.compareTo(STOP_TIMEOUT) < 0 ? budget : STOP_TIMEOUT);
  }

  @Override
  public Health probe(Instance instance) {
    try {
      Health health =
          new BackendCaFile(instance)
              .addFact(local.use(instance, admin -> probe.probe(instance, admin)));
      Health advised =
          LastGoodCertificate.advise(
              instance,
              renewal
                  .refresh(instance)
                  .map(why -> health.withFact(Health.ADVICE + "certificate", why))
                  .orElse(health));
      return PeerVerification.addFacts(instance, advised, context.clock().instant());
    } catch (PluginException e) {
      return Health.down(String.valueOf(e.getMessage()));
    }
  }

  /** Applies the CAs at once, because a new proxy gets its users in the next step. */
  @Override
  public Map<String, String> control(Instance instance, Map<String, String> request) {
    Map<String, String> response = new BackendCaFile(instance).handle(request);
    return local.use(
        instance,
        admin -> {
          ProxysqlBackendCa.load(instance, admin);
          return response;
        });
  }

  private Optional<String> reloadCertificate(Instance instance) {
    try {
      new ProxysqlFiles(instance).installCertificate();
      local.use(instance, admin -> admin.run("PROXYSQL RELOAD TLS"));
      return Optional.empty();
    } catch (PluginException e) {
      return Optional.of("ProxySQL keeps its previous certificate. " + e.getMessage());
    }
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new ProxysqlVariables(local));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(this);
  }

  /** Each probe loads the Secret's passwords. */
  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    return Optional.of(probe(instance)).filter(health -> !health.alive()).map(Health::reason);
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    return Optional.empty();
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(new ProxysqlMetrics(local));
  }

  @Override
  public void close() {
    local.close();
  }
}
