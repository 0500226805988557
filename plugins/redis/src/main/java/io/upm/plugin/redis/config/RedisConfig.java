package io.upm.plugin.redis.config;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.instance.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Renders {@code redis.conf}. */
public final class RedisConfig implements ConfigRenderer {
  /** The settings for which UPM's default differs from Redis'. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "appendonly", "yes",
          "save", "",
          // A replica that needs a full sync should not wait long for other replicas.
          "repl-diskless-sync-delay", "1",
          "repl-ping-replica-period", "1");

  /**
   * Additional defaults for a Redis Cluster. The shorter timeout shortens the write outage in a
   * failover.
   */
  private static final Map<String, String> CLUSTER_DEFAULTS =
      Map.of("cluster-node-timeout", "5000");

  private final ConfigTemplates templates = new ConfigTemplates(RedisConfig.class);

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    String modules = instance.settings().getOrDefault(RedisEngine.MODULES, "");
    return new ConfigCheck(input, RedisEngine.MINIMUM)
        .parameters(
            RedisParameters.open(instance.version()),
            values -> StringParameterRules.check(instance.version(), values))
        .then(() -> new RedisSizing(instance, input.parameters()).problems())
        .socket(RedisDataLayout.of(instance).socket())
        .then(() -> missingCertificate(input))
        .require(
            Set.of("", RedisEngine.MODULES_OF_IMAGE, RedisEngine.NO_MODULES).contains(modules),
            "spec.env." + RedisEngine.MODULES,
            modules,
            "\"%s\" or \"%s\", or leave it out"
                .formatted(RedisEngine.MODULES_OF_IMAGE, RedisEngine.NO_MODULES))
        .problems();
  }

  private static List<Problem> missingCertificate(ConfigInput input) {
    return RedisParameters.OF_UPM.stream()
        .filter(name -> RequiredTls.isOn(input.parameters(), name))
        .filter(_ -> !input.instance().layout().volumes().containsKey("certificate"))
        .map(name ->
            new Problem(
                "spec.parameters." + name,
                input.parameters().getOrDefault(name, ""),
                "off, because the UnitSet has no certificate; set spec.tls.enabled to true first"))
        .toList();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    var values = new HashMap<String, Object>();
    values.put("unit", instance.identity().unit());
    values.put("host", ConfWord.of(instance.identity().host()));
    boolean tlsOnly = RequiredTls.isRequested(input.parameters());
    boolean peersUseTls = PeerTls.isRequested(instance.mode(), input.parameters());
    RedisParameters.OF_UPM.forEach(
        name -> values.put(name, input.parameters().getOrDefault(name, "").strip()));
    values.put("peers_use_tls", peersUseTls);
    values.put("plain_port", tlsOnly ? 0 : RedisEngine.port(instance));
    values.put(
        "announced_port", peersUseTls ? RedisEngine.tlsPort(instance) : RedisEngine.port(instance));
    values.put("files", files(RedisDataLayout.of(instance)));
    values.put("replicates", RedisEngine.replicates(instance.mode()));
    values.put("cluster", RedisEngine.isCluster(instance.mode()));
    values.put("bus", RedisEngine.busPort(instance));
    values.put("nobody", RedisEngine.NO_SOURCE_HOST + " " + RedisEngine.NO_SOURCE_PORT);
    values.put("settings", settings(input));
    String text = templates.render("redis.conf.peb", values);
    return List.of(new ConfigFile(RedisDataLayout.FILE, text, false));
  }

  /** Without an AOF or save points, the data is lost when the server stops. */
  @Override
  public boolean keepsData(ConfigInput input) {
    return new RedisSizing(input.instance(), input.parameters()).persists();
  }

  /**
   * Merges the settings so that each name appears once, because Redis accumulates repeated lines
   * for some of them.
   */
  private static Map<String, String> settings(ConfigInput input) {
    ParameterCatalog catalog = RedisParameters.of(input.instance().version());
    var settings = new TreeMap<String, String>(DEFAULTS);
    if (RedisEngine.isCluster(input.instance().mode())) {
      settings.putAll(CLUSTER_DEFAULTS);
    }
    settings.putAll(new RedisSizing(input.instance(), input.parameters()).values());
    settings.putAll(input.parameters());
    RedisParameters.OF_UPM.forEach(settings::remove);
    var lines = new TreeMap<String, String>();
    settings.forEach((name, value) ->
        lines.put(
            name.toLowerCase(Locale.ROOT),
            catalog
                .find(name)
                .map(parameter -> ConfWord.line(RedisValue.of(parameter, value)))
                .orElseGet(() -> ConfWord.of(RedisValue.ofUnlisted(value)))));
    return lines;
  }

  private static Map<String, String> files(RedisDataLayout layout) {
    return Map.of(
        "server", ConfWord.of(layout.server().toString()),
        "users", ConfWord.of(layout.users().toString()),
        "nodes", ConfWord.of(layout.nodes().toString()),
        "login", ConfWord.of(layout.login().toString()),
        "socket", ConfWord.of(layout.socket().toString()),
        "pid", ConfWord.of(layout.pidFile().toString()));
  }
}
