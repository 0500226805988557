package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.host.plugin.PluginPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The plugin archives that are bundled with the runtime.
 *
 * @param byId the readable ones, by plugin id
 * @param refused the problems of the others
 */
record BuiltInPlugins(Map<String, List<CandidateBuild>> byId, List<PluginState> refused) {
  static final BuiltInPlugins NONE = new BuiltInPlugins(Map.of(), List.of());

  /** Reads a directory. A missing directory counts as empty. */
  static BuiltInPlugins read(Path directory) throws IOException {
    var candidates = new TreeMap<String, List<CandidateBuild>>();
    var refused = new ArrayList<PluginState>();
    for (Path zip : zips(directory)) {
      String file = String.valueOf(zip.getFileName());
      try {
        var archive = PluginArchive.read(zip);
        candidates
            .computeIfAbsent(archive.key().id(), id -> new ArrayList<>())
            .add(new CandidateBuild(file, archive));
      } catch (PluginArchiveException e) {
        refused.add(
            new PluginState(
                file, Optional.empty(), PluginPhase.RESOLVED, String.valueOf(e.getMessage())));
      }
    }
    return new BuiltInPlugins(candidates, refused);
  }

  List<CandidateBuild> of(String id) {
    return byId.getOrDefault(id, List.of());
  }

  private static List<Path> zips(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".zip")).sorted().toList();
    }
  }
}
