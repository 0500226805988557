package io.upm.plugin.redis.replication;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Makes a server that is not the source hold writes instead of rejecting them. Clients reach such a
 * server while a Service changes, and many exit on READONLY.
 *
 * <p>Redis checks {@code replica-read-only} before it checks for a pause. So a hold is a pause that
 * never expires, together with {@code replica-read-only no}, which also shows the hold to a later
 * observation. The invariant is that both begin and end in one transaction, because a replica
 * without the pause would acknowledge writes. The pause also holds the replication stream.
 */
final class WriteHold {
  /** The setting whose value {@code no} marks a hold. */
  static final String READ_ONLY = "replica-read-only";

  static final List<List<String>> DISCONNECT_ALL =
      List.of(
          List.of("CLIENT", "KILL", "TYPE", "normal"), List.of("CLIENT", "KILL", "TYPE", "pubsub"));

  /** This pause expires by itself, in case the runtime fails before it begins a hold. */
  private static final Duration SHORT_PAUSE = Duration.ofSeconds(10);

  private static final Duration ENDLESS_PAUSE = Duration.ofDays(36_500);

  private static final List<List<String>> END =
      List.of(List.of("CONFIG", "SET", READ_ONLY, "yes"), List.of("CLIENT", "UNPAUSE"));

  private WriteHold() {}

  /** Pauses writes for a few seconds. */
  static void pause(RedisSession session) throws RedisFailure {
    session.call(pauseCommand(SHORT_PAUSE).toArray(String[]::new));
  }

  /** Begins a hold, and runs other commands at the same moment. */
  static void begin(RedisSession session, List<List<String>> commands) throws RedisFailure {
    pause(session);
    session.transaction(
        concat(
            List.of(pauseCommand(ENDLESS_PAUSE), List.of("CONFIG", "SET", READ_ONLY, "no")),
            commands));
  }

  /**
   * Runs commands, and ends a hold or a pause at the same moment. Held writes then run if the
   * server has become the source, and are rejected otherwise, unless the commands disconnect their
   * clients.
   */
  static void end(RedisSession session, RedisServerState state, List<List<String>> commands)
      throws RedisFailure {
    if (state.hold().active()) {
      session.transaction(concat(commands, END));
    } else {
      session.pipeline(concat(commands, END));
    }
  }

  static List<List<String>> concat(List<List<String>> first, List<List<String>> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<String> pauseCommand(Duration duration) {
    return List.of("CLIENT", "PAUSE", String.valueOf(duration.toMillis()), "WRITE");
  }
}
