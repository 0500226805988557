package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.client.RedisInfo;
import java.util.Optional;
import java.util.Set;

/**
 * What the checks know about the UnitSet's source unit.
 *
 * @param databases its number of databases
 * @param modules the names of its modules
 */
record TargetFacts(
    RedisInfo info, int databases, Set<String> modules, Optional<RedisImportMarker> marker) {

  /** Returns the memory limit for data in bytes; 0 if there is none. */
  long maxMemory() {
    return info.number("maxmemory");
  }

  /** Whether all of its data are from an import, so that no client can have written any. */
  boolean hasOnlyImportedData() {
    return info.isImporting() && marker.filter(found -> !found.complete()).isPresent();
  }
}
