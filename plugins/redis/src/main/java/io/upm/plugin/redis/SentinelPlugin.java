package io.upm.plugin.redis;

import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.redis.activity.PlainSentinelClients;
import io.upm.plugin.redis.engine.SentinelLifecycle;
import io.upm.plugin.redis.sentinel.SentinelConfig;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.plugin.redis.sentinel.SentinelParameters;
import io.upm.spi.EnginePlugin;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.RequiredSetting;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The plugin for Sentinels that run as their own Units. The RedisReplication that lists them
 * configures them.
 */
public final class SentinelPlugin implements EnginePlugin {
  @Override
  public EngineDescriptor descriptor() {
    return SentinelEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return SentinelParameters.ALL;
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return switch (name.strip().toLowerCase(Locale.ROOT).replace('_', '-')) {
      case "require-tls" -> Optional.of("use peer_tls, with which a Sentinel accepts only TLS");
      case "quorum" -> Optional.of("leave it out: the quorum is a majority of spec.sentinel");
      case "master-reboot-down-after-period" ->
          Optional.of("leave it out: a restarted source is replaced at once");
      default -> Optional.empty();
    };
  }

  @Override
  public List<Edition> editions() {
    return RedisVersions.editions();
  }

  @Override
  public Optional<String> edition(EngineVersion version) {
    return RedisVersions.edition(version);
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return RedisVersions.endOfLife(version);
  }

  @Override
  public boolean sharesUser(Set<String> purposes) {
    return RedisEngine.sharesUser(purposes);
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(RedisVersions.DEFAULT, "", "", RedisEngine.MINIMUM, /* tls= */ true));
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return RedisRevisedDefaults.ofSentinels();
  }

  @Override
  public Optional<PeerServers> peerServers(Map<String, String> settings) {
    return Optional.of(
        new PeerServers(RedisEngine.DESCRIPTOR.engine(), SentinelEngine.replication(settings)));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(RedisConnection.sentinelProfile(request));
  }

  @Override
  public List<RequiredSetting> requiredSettings(String mode) {
    return List.of(
        RequiredSetting.relatedSet(
                SentinelEngine.REPLICATION,
                "The database that these Sentinels monitor. They take over its failovers from UPM.",
                RedisEngine.DESCRIPTOR.engine(),
                List.of(RedisEngine.REPLICATION_MODE))
            .sharingAccounts()
            .withUnitsListedIn("sentinel"));
  }

  @Override
  public ConfigRenderer config() {
    return new SentinelConfig();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new SentinelLifecycle(context.accounts(), context.processes());
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new AffectedClients(
            Map.of(RedisRevisedDefaults.PEER_TLS, PlainSentinelClients::findOnSentinel)));
  }
}
