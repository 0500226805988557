package io.upm.runtime.plugin;

import io.upm.host.plugin.PluginArchive;
import io.upm.runtime.engine.PluginTrial.Findings;
import java.util.Optional;

/**
 * A build that is cached and verified.
 *
 * @param findings the result of its load check; empty if the check was skipped
 * @param signedBy name of the key that signed it; empty if it is unsigned
 */
record Staged(PluginArchive archive, Optional<Findings> findings, Optional<String> signedBy) {}
