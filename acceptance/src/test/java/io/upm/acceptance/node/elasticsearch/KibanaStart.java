package io.upm.acceptance.node.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.plugin.elasticsearch.KibanaPlugin;
import io.upm.plugin.elasticsearch.kibana.KibanaLifecycle;
import io.upm.plugin.kit.Directories;
import io.upm.spi.Password;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Does on this machine what the agent does before it starts Kibana, with the Secret that the
 * runtime issued.
 */
final class KibanaStart {
  private KibanaStart() {}

  static JsonNode settings(ElasticsearchSet cluster, String version) throws IOException {
    Path root = Files.createTempDirectory("kibana");
    try {
      for (String key : List.of("ca.crt", "tls.crt", "tls.key", SetGroup.CLIENT_TOKEN)) {
        Files.writeString(root.resolve(key), cluster.secret("kibana-cluster-tls", key));
      }
      var instance =
          new Instance(
              new Instance.Identity(
                  cluster.cluster().namespace, "kibana", "kibana-0", 0, "kibana-0"),
              EngineVersion.parse(version),
              "",
              Limits.NONE,
              new Layout(root, root, root, Map.of(SetGroup.VOLUME, root)),
              Map.of("ES_CLUSTER", cluster.name()),
              Map.of(),
              List.of());
      for (ConfigFile file :
          new KibanaPlugin().config().render(new ConfigInput(instance, Map.of()))) {
        Files.writeString(root.resolve(file.path()), file.content());
      }
      ProcessSpec process =
          new KibanaLifecycle(
                  key -> cluster.findSecret("kibana", key).map(Password::of),
                  (program, _, _) -> {
                    throw new AssertionError("A start must not run " + program.command());
                  })
              .start(instance);
      return new YAMLMapper()
          .readTree(Path.of(process.environment().get("KBN_PATH_CONF"), "kibana.yml").toFile());
    } finally {
      Directories.delete(root);
    }
  }
}
