package io.upm.plugin.redis.live;

import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.client.TlsAccess;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.plugin.redis.config.RedisValue;
import io.upm.plugin.redis.config.RequiredTls;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies the configuration file's values to the running server, and detects drift. */
public final class LiveSettings implements LiveParameters {
  /** Lowering {@code maxmemory} evicts keys first, which can take long. */
  private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Settings that may differ from the file. Redis lowers the first to fit the open file limit, and
   * the cluster's topology sets the second for external clients.
   */
  private static final Set<String> IGNORED_DRIFT =
      Set.of("maxclients", "cluster-preferred-endpoint-type");

  private static final String MAX_CLIENTS = "maxclients";

  /**
   * Probes, metrics, the runtime and replicas keep connections open, and a change needs one more.
   */
  private static final int MIN_CLIENTS = 10;

  private final Accounts accounts;

  public LiveSettings(Accounts accounts) {
    this.accounts = accounts;
  }

  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    UnlistedSettings unlisted = UnlistedSettings.of(instance);
    return SettingChanges.between(
            RedisParameters.of(instance.version()),
            settings(instance, before),
            settings(instance, after),
            LiveSettings::impact)
        .stream()
        .map(change -> {
          if (change.name().equals(RequiredTls.PARAMETER)) {
            return withImpact(change, Impact.DYNAMIC);
          }
          return RedisParameters.isUnlisted(change.name(), instance.version())
              ? withImpact(
                  change,
                  unlisted.impact(change.name(), ConfFile.readFrom(after).find(change.name())))
              : change;
        })
        .toList();
  }

  private static ParameterChange withImpact(ParameterChange change, Impact impact) {
    return new ParameterChange(change.name(), change.before(), change.after(), impact);
  }

  /** Returns a file's settings, with a closed plain port as the parameter that closed it. */
  private static Map<String, String> settings(Instance instance, Path configuration) {
    ConfFile file = ConfFile.readFrom(configuration);
    var settings = new TreeMap<>(file.settings());
    if (RequiredTls.isIn(file)) {
      settings.put("port", String.valueOf(RedisEngine.port(instance)));
      settings.put(RequiredTls.PARAMETER, "ON");
    }
    return settings;
  }

  /** A setting that is not in a file has Redis' default. */
  private static Optional<Impact> impact(
      Parameter parameter, Optional<String> before, Optional<String> after) {
    String own = defaultValue(parameter);
    return before.orElse(own).equals(after.orElse(own))
        ? Optional.empty()
        : Optional.of(parameter.impact());
  }

  private static String defaultValue(Parameter parameter) {
    return RedisValue.of(parameter, parameter.defaultValue());
  }

  /** Uses a single CONFIG SET, which Redis applies atomically. */
  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    ParameterCatalog catalog = RedisParameters.of(instance.version());
    var command = new ArrayList<>(List.of("CONFIG", "SET"));
    for (ParameterChange change : changes) {
      catalog
          .find(change.name())
          .ifPresent(parameter -> {
            boolean own = change.after().isEmpty() && !parameter.defaultValue().isEmpty();
            command.add(parameter.name());
            command.add(own ? defaultValue(parameter) : change.after());
          });
    }
    if (changes.isEmpty()) {
      return;
    }
    Optional<ParameterChange> tls =
        changes.stream().filter(change -> change.name().equals(RequiredTls.PARAMETER)).findFirst();
    boolean closesPlainPort = tls.filter(change -> !change.after().isEmpty()).isPresent();
    tls.ifPresent(_ ->
        command.addAll(
            List.of("port", String.valueOf(closesPlainPort ? 0 : RedisEngine.port(instance)))));
    try (RedisSession session =
        closesPlainPort ? openWithTls(instance) : open(instance, CHANGE_TIMEOUT)) {
      refuseLockout(session, changes);
      refuseMaxMemoryBelowData(session, changes);
      if (closesPlainPort) {
        new PlainClients(instance, session).refuseSentinels();
      }
      prepareAofChange(instance, session, command);
      command.addAll(unlistedArguments(instance, session, changes));
      if (command.size() > 2) {
        session.call(command.toArray(String[]::new));
      }
      if (closesPlainPort) {
        new PlainClients(instance, session).disconnect();
      }
    } catch (RedisFailure e) {
      throw e.kind() == RedisFailure.Kind.REFUSED && !e.isTransient()
          ? PluginException.user(
              "no setting was changed: " + e.message().replaceFirst("^ERR ", ""), e)
          : e.toRetryable("server");
    }
  }

  /**
   * Returns the line that raises a client limit at a start, if UPM could not connect to revert it.
   */
  public static List<String> minimumClients(Path configuration) {
    if (!Files.exists(configuration.resolve(RedisDataLayout.FILE))) {
      return List.of();
    }
    return ConfFile.readFrom(configuration)
        .find(MAX_CLIENTS)
        .filter(limit -> Long.parseLong(limit) < MIN_CLIENTS)
        .map(_ -> List.of(MAX_CLIENTS + " " + MIN_CLIENTS))
        .orElse(List.of());
  }

  /** UPM could not connect to revert such a change. Raising a low limit is always allowed. */
  private static void refuseLockout(RedisSession session, List<ParameterChange> changes)
      throws RedisFailure {
    for (ParameterChange change : changes) {
      if (change.name().equals(MAX_CLIENTS) && change.after().matches("\\d{1,9}")) {
        long current =
            Long.parseLong(
                session.pairs("CONFIG", "GET", MAX_CLIENTS).getOrDefault(MAX_CLIENTS, "0"));
        if (Long.parseLong(change.after()) < Math.min(MIN_CLIENTS, current)) {
          throw PluginException.user(
              ("no setting was changed: maxclients is %s, but UPM and replication need at"
                      + " least %d connections")
                  .formatted(change.after(), MIN_CLIENTS));
        }
      }
    }
  }

  /** Such a value would make the server refuse all writes. Raising the value is always allowed. */
  private static void refuseMaxMemoryBelowData(RedisSession session, List<ParameterChange> changes)
      throws RedisFailure {
    Map<String, String> desired = new HashMap<>();
    changes.forEach(change -> desired.put(change.name(), change.after()));
    long maximum =
        Parameter.bytes(desired.getOrDefault("maxmemory", ""))
            .map(BigDecimal::longValue)
            .orElse(0L);
    if (maximum <= 0) {
      return;
    }
    RedisInfo info = session.info();
    if (maximum < Math.min(info.number("maxmemory"), info.countedMemory())
        && !info.canEvictWith(
            desired.getOrDefault("maxmemory-policy", info.get("maxmemory_policy")))) {
      throw PluginException.user(
          ("no setting was changed: maxmemory would be %d MiB, but the server uses %d MiB and would refuse all writes."
                  + " Revert the change, delete keys first, or set maxmemory-policy to allkeys-lru")
              .formatted(maximum >> 20, Math.ceilDiv(info.countedMemory(), 1 << 20)));
    }
  }

  /**
   * Defers a change of {@code appendonly} until the server has a role, because the file that it
   * loaded shows which server has the latest data. Before the AOF is disabled, the data is marked
   * as outdated, because the server may be killed right afterwards.
   */
  private static void prepareAofChange(
      Instance instance, RedisSession session, List<String> command) throws RedisFailure {
    int index = command.indexOf("appendonly");
    if (index < 0) {
      return;
    }
    RedisDataLayout layout = RedisDataLayout.of(instance);
    try {
      if (!session.info().hasRole()) {
        Files.writeString(layout.switchingMarker(), command.get(index + 1));
        command.subList(index, index + 2).clear();
      } else if (command.get(index + 1).equals("no")) {
        layout.markOutdated();
      }
    } catch (IOException e) {
      throw PluginException.retryable(
          "the server's files can't be written: " + e.getClass().getSimpleName(), e);
    }
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    ConfFile file = ConfFile.readFrom(configuration);
    boolean switching = Files.exists(RedisDataLayout.of(instance).switchingMarker());
    try (RedisSession session = open(instance, READ_TIMEOUT)) {
      Map<String, String> running = session.pairs("CONFIG", "GET", "*");
      // Newer servers lower the number of databases to 1 in a cluster.
      boolean clustered = "yes".equals(running.get("cluster-enabled"));
      return RedisParameters.of(instance.version()).all().stream()
          .filter(parameter -> running.containsKey(parameter.name()))
          .filter(parameter -> !IGNORED_DRIFT.contains(parameter.name()))
          .filter(parameter -> !(clustered && parameter.name().equals("databases")))
          .filter(parameter -> !(switching && parameter.name().equals("appendonly")))
          .filter(
              parameter -> file.find(parameter.name()).isPresent() || hasFixedDefault(parameter))
          .flatMap(parameter -> {
            String desired = file.find(parameter.name()).orElseGet(() -> defaultValue(parameter));
            String actual = running.getOrDefault(parameter.name(), "");
            return SettingEquivalence.areEquivalent(
                    parameter.name(), desired, actual, defaultValue(parameter))
                ? Stream.empty()
                : Stream.of(
                    "%s is \"%s\" instead of \"%s\" until the next start: use CONFIG SET to revert it"
                        .formatted(parameter.name(), actual, desired));
          })
          .toList();
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  /** The server's current values, by name. */
  public Map<String, String> currentValues(Instance instance, Collection<String> names) {
    var command = new ArrayList<>(List.of("CONFIG", "GET"));
    command.addAll(names);
    try (RedisSession session = open(instance, READ_TIMEOUT)) {
      return session.pairs(command.toArray(String[]::new));
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  private static boolean hasFixedDefault(Parameter parameter) {
    return !parameter.defaultValue().startsWith("(");
  }

  private RedisSession open(Instance instance, Duration limit) throws RedisFailure {
    return RedisSession.open(RedisLogin.administrator(instance, accounts), limit);
  }

  /** Connecting with TLS first proves that UPM can reopen the plain port later. */
  private RedisSession openWithTls(Instance instance) throws RedisFailure {
    RedisLogin local = RedisLogin.administrator(instance, accounts);
    return RedisSession.open(
        new RedisLogin(
            local.host(),
            local.port(),
            local.user(),
            local.password(),
            TlsAccess.requiredAt(local.tls().port())),
        CHANGE_TIMEOUT);
  }

  /** Returns the names and values of the unlisted settings that a running server can change. */
  private static List<String> unlistedArguments(
      Instance instance, RedisSession session, List<ParameterChange> changes) throws RedisFailure {
    UnlistedSettings unlisted = UnlistedSettings.of(instance);
    var arguments = new ArrayList<String>();
    for (ParameterChange change : changes) {
      String name = change.name();
      if (!RedisParameters.isUnlisted(name, instance.version())) {
        continue;
      }
      String current = session.pairs("CONFIG", "GET", name).get(name);
      if (current == null || isImmutable(session, name, current)) {
        unlisted.recordNeedsRestart(name);
        continue;
      }
      if (change.before().isEmpty()) {
        unlisted.recordDefault(name, current);
      }
      arguments.add(name);
      arguments.add(
          change.after().isEmpty() ? unlisted.defaultValue(name).orElse(current) : change.after());
    }
    return arguments;
  }

  private static boolean isImmutable(RedisSession session, String name, String current)
      throws RedisFailure {
    try {
      session.call("CONFIG", "SET", name, current);
      return false;
    } catch (RedisFailure e) {
      if (e.kind() != RedisFailure.Kind.REFUSED || e.isTransient()) {
        throw e;
      }
      return e.message().contains("immutable") || e.message().contains("protected");
    }
  }
}
