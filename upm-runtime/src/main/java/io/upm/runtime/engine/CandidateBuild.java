package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.PluginPhase;
import java.util.Optional;

/**
 * A build that may become active.
 *
 * @param file name of its archive
 */
record CandidateBuild(String file, PluginArchive archive) {
  PluginKey key() {
    return archive.key();
  }

  PluginState state(PluginPhase phase, String problem) {
    return new PluginState(file, Optional.of(key()), phase, problem);
  }
}
