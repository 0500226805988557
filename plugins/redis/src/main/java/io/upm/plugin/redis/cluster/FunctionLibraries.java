package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies function libraries to a master that gets its first slots, as {@code redis-cli --cluster
 * add-node} does. Libraries are not keys, so a slot migration doesn't move them, and FCALL would
 * fail there.
 */
final class FunctionLibraries {
  private FunctionLibraries() {}

  /** Copies the source code, which newer versions accept too. */
  static void copy(RedisSession from, RedisSession to) throws RedisFailure {
    for (Map<String, String> library : libraries(from)) {
      Optional<String> code = Optional.ofNullable(library.get("library_code"));
      if (code.isPresent()) {
        to.call("FUNCTION", "LOAD", "REPLACE", code.get());
      }
    }
  }

  /** Versions without functions reject the command. */
  private static List<Map<String, String>> libraries(RedisSession from) throws RedisFailure {
    try {
      return from.records("FUNCTION", "LIST", "WITHCODE");
    } catch (RedisFailure e) {
      if (e.kind() == RedisFailure.Kind.REFUSED) {
        return List.of();
      }
      throw e;
    }
  }
}
