package io.upm.runtime.plan;

import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.operations.plan.Redaction;
import io.upm.runtime.engine.Engine;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Predicts how an instance's configuration files change when its instance document changes. It does
 * no I/O.
 */
final class ConfigForecast {
  /** The directory into which every agent renders configuration files. */
  private static final Path RUN_DIRECTORY = Path.of("/run/upm");

  private final Engine previous;
  private final Engine engine;
  private final PlanInput.Renderer renderer;

  /**
   * @param previous the engine as the currently active plugin provides it
   */
  ConfigForecast(Engine previous, Engine engine, PlanInput.Renderer renderer) {
    this.previous = previous;
    this.engine = engine;
    this.renderer = renderer;
  }

  /** Returns the changed lines by file. */
  Map<String, List<String>> changes(String before, String after) {
    Map<String, ConfigFile> oldFiles = renderFiles(previous, before);
    Map<String, ConfigFile> newFiles = renderFiles(engine, after);
    var changes = new LinkedHashMap<String, List<String>>();
    var redaction = new Redaction(List.of());
    newFiles.forEach((path, file) -> {
      ConfigFile previous = oldFiles.get(path);
      String oldContent = previous == null ? "" : previous.content();
      if (!oldContent.equals(file.content())) {
        changes.put(
            path,
            file.secret()
                ? List.of("+ (hidden)")
                : LineChanges.between(oldContent, file.content()).stream()
                    .map(redaction::text)
                    .toList());
      }
    });
    oldFiles.keySet().stream()
        .filter(path -> !newFiles.containsKey(path))
        .forEach(path -> changes.put(path, List.of("- (the whole file)")));
    return changes;
  }

  private Map<String, ConfigFile> renderFiles(Engine engine, String text) {
    InstanceDocument document = InstanceDocuments.read(text);
    Instance instance =
        InstanceDocuments.toInstance(
            document, engine.descriptor().dataVolume().name(), RUN_DIRECTORY);
    var input =
        new ConfigInput(
            instance, engine.parameters(instance.version()).normalize(document.parameters()));
    return renderer.render(engine, input).stream()
        .collect(
            Collectors.toMap(
                ConfigFile::path, file -> file, (one, other) -> one, LinkedHashMap::new));
  }
}
