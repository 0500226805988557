package io.upm.plugin.elasticsearch.kibana;

import com.google.gson.JsonParseException;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes Kibana to UPM, and renders the settings that contain no secret. */
public final class KibanaConfig implements ConfigRenderer {
  static final String FILE = "kibana.yml";
  static final String TLS = "server.ssl.enabled";
  static final Port HTTP = new Port("https", 5601, true);
  static final Account ENCRYPTION =
      new Account(
          "encryption",
          "KBN_ENCRYPTION_KEY",
          "encryptionKey",
          true,
          "Not a user: the key for sessions, reports and saved objects. Keep it with your backups.");

  private static final String IMAGE = "docker.elastic.co/kibana/kibana:{version}";
  private static final String MANAGED_BY_UPM =
      "server\\.(host|port|ssl\\.(key|certificate))|path\\.data|pid\\.file|elasticsearch\\.(username|password|serviceAccountToken)|xpack\\.\\w+\\.encryptionKey";

  /** The minimum gives a heap of 682 MiB, which is barely enough for Kibana 9 to start. */
  public static final Limits RECOMMENDED = new Limits(2L << 30, 100);

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("kibana", "Kibana")
          .series(EngineSeries.of("7.17", "7.17.0", "7.18", IMAGE))
          .series(EngineSeries.of("8.19", "8.19.0", "8.20", IMAGE))
          .series(EngineSeries.of("9.x", "9.0.0", "10.0", IMAGE))
          .port(HTTP)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .account(ENCRYPTION)
          .userId(1000)
          .minimum(new Limits(1L << 30, 100))
          .build();

  public static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(
          List.of(
              Parameter.named("*", ParameterType.STRING)
                  .describe("Any setting of kibana.yml. Write a list or an object as JSON.")));

  @Override
  public List<Problem> check(ConfigInput input) {
    String cluster = ElasticsearchEngine.configuredCluster(input.instance().settings());
    return new ConfigCheck(input, DESCRIPTOR.minimum())
        .parameters(
            PARAMETERS,
            given ->
                given.keySet().stream()
                    .filter(name -> name.matches(MANAGED_BY_UPM))
                    .sorted()
                    .map(name ->
                        new Problem("spec.parameters", name, "leave it out, as UPM sets it"))
                    .toList())
        .require(
            cluster.matches(ElasticsearchEngine.SET_NAME),
            "spec.env." + ElasticsearchEngine.CLUSTER_VARIABLE,
            cluster,
            "the name of the UnitSet in this namespace that has the cluster's master-eligible nodes")
        .problems();
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    long memory = input.instance().limits().memoryMiB();
    return memory > 0 && memory < RECOMMENDED.memoryMiB()
        ? List.of(
            "spec.resources.limits.memory is %sMi, so Kibana may run out of heap. Set it to at least %sMi"
                .formatted(memory, RECOMMENDED.memoryMiB()))
        : List.of();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    var files = new NodeFiles(instance);
    var settings =
        new TreeMap<String, Object>(
            Map.of(
                "server.name",
                instance.identity().unit(),
                "server.host",
                "0.0.0.0",
                "server.port",
                ElasticsearchEngine.port(instance, HTTP),
                TLS,
                true,
                "server.ssl.key",
                files.config("tls/http.key").toString(),
                "server.ssl.certificate",
                files.config("tls/http.crt").toString(),
                "path.data",
                files.data().toString(),
                "elasticsearch.ssl.certificateAuthorities",
                List.of(files.config("tls/ca.crt").toString()),
                // Kibana uses the headless Service, because a standalone node has no other.
                "elasticsearch.hosts",
                List.of(
                    "https://%s-headless-svc.%s.svc:%s"
                        .formatted(
                            ElasticsearchEngine.configuredCluster(instance.settings()),
                            instance.identity().namespace(),
                            ElasticsearchEngine.HTTP.number()))));
    input
        .parameters()
        .forEach((name, value) ->
            settings.put(name, typedValue(ElasticsearchConfig.serverValue(name, value))));
    return List.of(new ConfigFile(FILE, JsonValue.write(settings), false));
  }

  private static Object typedValue(String value) {
    try {
      return value.matches("true|false|-?\\d{1,15}|[\\[{].*")
          ? JsonValue.parse(value).element()
          : value;
    } catch (JsonParseException e) {
      return value;
    }
  }

  /** Kibana keeps its saved objects in the cluster. */
  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }
}
