package io.upm.plugin.elasticsearch.config;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Locates a node's files and programs. */
public record NodeFiles(Instance instance) {
  public Distribution distribution() {
    return Distribution.of(instance.version());
  }

  /** Returns the server's {@code path.data}. */
  public Path data() {
    return instance.layout().data().resolve("data");
  }

  /** Returns a file in which the plugin keeps state on the data volume. */
  public Path state(String name) {
    return instance.layout().data().resolve("node-state").resolve(name);
  }

  /** Returns a file that lasts as long as the container. */
  public Path run(String name) {
    return instance.layout().run().resolve(name);
  }

  /**
   * Returns a file in the server's configuration directory. The server may not read configuration
   * files from elsewhere.
   */
  public Path config(String name) {
    return run("server-config").resolve(name);
  }

  /** Returns the file with the settings that the server was started with. */
  public Path serverSettings() {
    return config(distribution().program() + ".yml");
  }

  /** Returns a value of the Secret that the runtime keeps for the cluster. */
  public String clusterSecret(String key) {
    return FlatFile.readText(instance.layout().volumeOrData(SetGroup.VOLUME).resolve(key));
  }

  /** Returns the files of a mounted Secret or ConfigMap in base64, by name. */
  public SortedMap<String, String> readMountedFiles(String volume) {
    var values = new TreeMap<String, String>();
    Path folder = instance.layout().volumes().get(volume);
    if (folder != null) {
      FileWork.run(
          "Volume %s can't be read".formatted(volume),
          () -> {
            try (Stream<Path> files = Files.list(folder)) {
              for (Path file : files.filter(Files::isRegularFile).toList()) {
                values.put(
                    file.getFileName().toString(),
                    Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
              }
            }
          });
    }
    return values;
  }

  /** Describes a run of the server's start script, or of the tool with that suffix. */
  public ProcessSpec command(String suffix, Path configuration, List<String> arguments) {
    String prefix = distribution().variablePrefix();
    return new ProcessSpec(
        Stream.concat(Stream.of(script(suffix)), arguments.stream()).toList(),
        Map.of(
            prefix + "_PATH_CONF",
            configuration.toString(),
            prefix + "_TMPDIR",
            run("tmp").toString(),
            // The launcher stays in memory while the server runs, and needs no optimizing compiler.
            "CLI_JAVA_OPTS",
            "-XX:TieredStopAtLevel=1 " + instance.settings().getOrDefault("CLI_JAVA_OPTS", "")),
        instance.layout().run());
  }

  /** Returns the path of the start script, or with a suffix such as {@code -node}, of a tool. */
  public String script(String suffix) {
    return distribution().home().resolve("bin/" + distribution().program() + suffix).toString();
  }
}
