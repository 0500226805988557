package io.upm.runtime.publish;

import io.upm.api.EngineEdition;
import io.upm.api.EngineSpec;
import io.upm.runtime.engine.LoadedVersion;
import io.upm.runtime.kube.CanonicalJson;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The content of an Engine object. It refers to no class of the plugin. */
public record PublishedEngine(EngineSpec spec, List<EngineEdition> editions) {
  /** Asks the plugin for its descriptors. */
  public static PublishedEngine of(LoadedVersion version) {
    return new PublishedEngine(
        EngineSpecs.of(version),
        version
            .plugin()
            .call("describe", plugin -> EngineSpecs.editions(plugin, version.defaultVersions())));
  }

  /** Returns an object's annotations with this engine's editions. */
  Map<String, String> annotate(Map<String, String> existing) {
    var annotations = new TreeMap<>(existing);
    annotations.remove(EngineEdition.ANNOTATION);
    if (!editions.isEmpty()) {
      annotations.put(EngineEdition.ANNOTATION, CanonicalJson.tree(editions).toString());
    }
    return annotations;
  }
}
