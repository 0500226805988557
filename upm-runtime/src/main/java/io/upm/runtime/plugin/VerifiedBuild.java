package io.upm.runtime.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.runtime.engine.PluginLoadCheck.Result;
import java.util.Optional;

/**
 * A build that is cached and verified.
 *
 * @param findings the result of its load check; empty if the check was skipped
 * @param signedBy name of the key that signed it; empty if it is unsigned
 */
public record VerifiedBuild(
    PluginArchive archive, Optional<Result> findings, Optional<String> signedBy) {}
