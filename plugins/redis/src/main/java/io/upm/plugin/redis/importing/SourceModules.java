package io.upm.plugin.redis.importing;

import static io.upm.plugin.redis.importing.RespConnection.elements;

import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.client.RedisInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the modules that a copy of the source needs. Those of Redis 8, which its official image
 * always loads, write nothing to a snapshot until they are used. Any other module may, even without
 * keys, and a server exits when it loads such data without the module.
 */
final class SourceModules {
  private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\s]+)");

  /** Valkey lists its own scripting engine as a module. */
  private static final String LUA = "lua";

  private static final String SEARCH = "search";
  private static final int MAX_TYPE_BYTES = 64;

  /** The copy still stops at a module's key that the search hasn't reached by then. */
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(30);

  private SourceModules() {}

  /** Returns the loaded modules that the target lacks. */
  static Set<String> findMissing(String sourceInfo, Set<String> targetModules) {
    return MODULE
        .matcher(sourceInfo)
        .results()
        .map(module -> RespConnection.printable(module.group(1)))
        .filter(name -> !name.equals(LUA) && !targetModules.contains(name))
        .collect(Collectors.toSet());
  }

  /** Returns those of the loaded modules that may have data. */
  static Set<String> findNeeded(RespConnection source, RedisInfo info, Set<String> loaded)
      throws IOException {
    boolean redis8 =
        RedisReleaseSeries.number(info.get("redis_version")) >= RedisReleaseSeries.number("8.0");
    var unused = new HashSet<>(redis8 ? loaded : Set.<String>of());
    unused.removeIf(module -> !ModuleDataDetector.knows(module));
    if (unused.contains(SEARCH) && source.info("modules").number("search_number_of_indexes") > 0) {
      unused.remove(SEARCH);
    }
    long deadline = System.nanoTime() + SEARCH_TIMEOUT.toNanos();
    for (int database : unused.isEmpty() ? List.<Integer>of() : RedisImportCheck.databases(info)) {
      source.call("SELECT", String.valueOf(database));
      String cursor = "0";
      do {
        List<?> page = elements(source.call("SCAN", cursor, "COUNT", "500"));
        cursor = String.valueOf(page.getFirst());
        for (String type : readTypes(source, elements(page.getLast()))) {
          ModuleDataDetector.moduleOf(type).ifPresent(unused::remove);
        }
      } while (!cursor.equals("0") && System.nanoTime() < deadline);
    }
    return loaded.stream().filter(module -> !unused.contains(module)).collect(Collectors.toSet());
  }

  private static Set<String> readTypes(RespConnection source, List<?> keys) throws IOException {
    int sent = 0;
    for (Object key : keys) {
      if (key instanceof String name) {
        RespConnection.writeCommand(source.output(), List.of("TYPE", name));
        sent++;
      }
    }
    source.output().flush();
    var types = new HashSet<String>();
    for (int reply = 0; reply < sent; reply++) {
      types.add(source.read(MAX_TYPE_BYTES).toString());
    }
    return types;
  }
}
