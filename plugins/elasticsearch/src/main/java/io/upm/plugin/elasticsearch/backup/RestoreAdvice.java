package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.kit.FileWork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reports what the user must still do after a {@link PendingRestore}, until it is done. The
 * restore's call can't, because it ends before the cluster has formed.
 */
public record RestoreAdvice(NodeFiles files) {
  private static final String PARTIAL = "restore-partial";
  private static final String STALE_KEY = "restore-stale-ml-key";

  void recordPartialRestore() {
    FlatFile.writeText(files.state(PARTIAL), "true");
  }

  void recordReplacedMasterKey() {
    FlatFile.writeText(files.run(STALE_KEY), "true");
  }

  /** A server that starts has cached no key. */
  public void prepareStart() {
    delete(files.run(STALE_KEY));
  }

  /** Checks a cluster whose setup is complete. */
  public Optional<String> check(RestApi api) {
    if (Files.exists(files.run(STALE_KEY))) {
      return Optional.of(
          "The restore has replaced the ML plugin's master key, and a node may still use the previous one. Before you use connectors, run: upm restart %s -n %s"
              .formatted(
                  files.instance().identity().set(), files.instance().identity().namespace()));
    }
    if (Files.notExists(files.state(PARTIAL))) {
      return Optional.empty();
    }
    Optional<String> missing =
        MissingDependencies.find(
                api,
                CheckIndices.listIndices(api).stream()
                    .filter(name -> !InternalIndices.isInternal(name))
                    .toList())
            .describe();
    if (missing.isEmpty()) {
      delete(files.state(PARTIAL));
    }
    return missing.map(text -> "The restore had only selected indices. " + text);
  }

  private static void delete(Path file) {
    FileWork.run("The restore's state can't be written", () -> Files.deleteIfExists(file));
  }
}
