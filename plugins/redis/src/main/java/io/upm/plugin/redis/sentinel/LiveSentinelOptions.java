package io.upm.plugin.redis.sentinel;

import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Changes the options of a running Sentinel. One that monitors no source yet gets them when the
 * topology configures it.
 */
public final class LiveSentinelOptions implements LiveParameters {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Accounts accounts;

  public LiveSentinelOptions(Accounts accounts) {
    this.accounts = accounts;
  }

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    return SettingChanges.between(
        SentinelParameters.ALL,
        ConfFile.readFrom(before).settings(),
        ConfFile.readFrom(after).settings());
  }

  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    List<ParameterChange> options =
        changes.stream().filter(change -> SentinelParameters.isOption(change.name())).toList();
    if (options.isEmpty()) {
      return;
    }
    try (RedisSession session = open(instance)) {
      for (Map<String, String> master : session.records("SENTINEL", "MASTERS")) {
        var command = new ArrayList<>(List.of("SENTINEL", "SET", master.getOrDefault("name", "")));
        options.forEach(change -> command.addAll(List.of(change.name(), change.after())));
        session.call(command.toArray(String[]::new));
      }
    } catch (RedisFailure e) {
      throw e.toRetryable("Sentinel");
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    Map<String, String> desired = ConfFile.readFrom(configuration).settings();
    try (RedisSession session = open(instance)) {
      var drift = new ArrayList<String>();
      for (Map<String, String> master : session.records("SENTINEL", "MASTERS")) {
        desired.forEach((name, value) -> {
          if (!master.getOrDefault(name, value).equals(value)) {
            drift.add(
                "%s is \"%s\" instead of \"%s\": the RedisReplication will revert it"
                    .formatted(name, master.get(name), value));
          }
        });
      }
      return drift;
    } catch (RedisFailure e) {
      throw e.toRetryable("Sentinel");
    }
  }

  private RedisSession open(Instance instance) throws RedisFailure {
    RedisLogin login = RedisLogin.administrator(instance, accounts);
    return RedisSession.open(login.withPort(RedisEngine.sentinelPort(instance)), TIMEOUT);
  }
}
