package io.upm.plugin.redis.importing;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records an import in the data itself, as a function library. So it is replicated and persisted
 * together with the keys, and any server that takes over knows whether it may accept writes.
 *
 * @param complete whether the import has ended, so that clients may write
 */
record RedisImportMarker(String id, boolean complete) {
  static final String LIBRARY = "upm_import";

  private static final Pattern FUNCTION = Pattern.compile(LIBRARY + "_(\\w+)_(running|complete)");
  private static final String SERVE_STALE = "replica-serve-stale-data";

  /** {@code RDB_OPCODE_FUNCTION2}. */
  private static final char FUNCTION_OPCODE = 245;

  private static final int TWO_BYTE_LENGTH = 0x40;

  static RedisImportMarker running(String id) {
    return new RedisImportMarker(id, false);
  }

  static RedisImportMarker complete(String id) {
    return new RedisImportMarker(id, true);
  }

  /** Reads a server's marker. A server that has no functions, or hides them, has none. */
  static Optional<RedisImportMarker> read(RedisSession session) throws RedisFailure {
    try {
      return list(session);
    } catch (RedisFailure e) {
      if (e.message().startsWith("MASTERDOWN")) {
        return listStale(session);
      }
      if (e.kind() == RedisFailure.Kind.REFUSED && !e.isTransient()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private static Optional<RedisImportMarker> listStale(RedisSession session) throws RedisFailure {
    session.call("CONFIG", "SET", SERVE_STALE, "yes");
    try {
      return list(session);
    } finally {
      session.call("CONFIG", "SET", SERVE_STALE, "no");
    }
  }

  private static Optional<RedisImportMarker> list(RedisSession session) throws RedisFailure {
    Matcher name = FUNCTION.matcher(session.call("FUNCTION", "LIST", "LIBRARYNAME", LIBRARY));
    return name.find()
        ? Optional.of(new RedisImportMarker(name.group(1), name.group(2).equals("complete")))
        : Optional.empty();
  }

  List<String> loadCommand() {
    return List.of("FUNCTION", "LOAD", "REPLACE", code());
  }

  /** Returns the marker as an entry of an RDB file, with one character for each byte. */
  String rdbEntry() {
    String code = code();
    return "%c%c%c%s"
        .formatted(
            FUNCTION_OPCODE, TWO_BYTE_LENGTH | code.length() >> 8, code.length() & 0xFF, code);
  }

  private String code() {
    return "#!lua name=%1$s\nredis.register_function('%1$s_%2$s_%3$s', function() return 1 end)"
        .formatted(LIBRARY, id, complete ? "complete" : "running");
  }
}
