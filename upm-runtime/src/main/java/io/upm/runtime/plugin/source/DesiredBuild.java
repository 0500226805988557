package io.upm.runtime.plugin.source;

import io.upm.api.PluginPackageSpec.SignaturePolicy;
import java.util.Optional;

/**
 * A build to fetch.
 *
 * @param digest the lower-case hexadecimal SHA-256 that it must have
 * @param pinned whether that digest comes from an earlier fetch rather than from the spec
 * @param policy its signature policy
 * @param pullSecret the Secret with credentials for its source
 * @param generation generation of the spec, so that a changed spec causes a new attempt; 0 for a
 *     build that was in use before, which skips the load check
 */
public record DesiredBuild(
    String id,
    PluginSource source,
    String version,
    Optional<String> digest,
    boolean pinned,
    SignaturePolicy policy,
    Optional<String> pullSecret,
    long generation) {

  /** Returns whether the build was in use before. */
  public boolean wasInUse() {
    return generation == 0;
  }

  /** Returns its name for messages. */
  public String name() {
    return id + " " + version;
  }
}
