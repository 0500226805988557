package io.upm.plugin.redis.client;

import io.upm.plugin.redis.client.RedisFailure.Kind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the BUSY reply of a server that runs a long script, function or module command. Such a
 * server has not failed: it keeps its data, and serves again when the command ends.
 */
public final class BusyReply {
  private static final String PREFIX = "BUSY ";

  /**
   * Captures only the function's name. The client's arguments follow it, and may be confidential.
   */
  private static final Pattern FUNCTION =
      Pattern.compile("^\\[running_script, \\[name, (.*?), command, ");

  private static final List<byte[]> FUNCTION_STATS =
      List.of(
          "FUNCTION".getBytes(StandardCharsets.US_ASCII),
          "STATS".getBytes(StandardCharsets.US_ASCII));

  private BusyReply() {}

  /**
   * Extracts the BUSY reply from a message, if it contains one.
   *
   * @param message a failure message, which may have other text before the reply
   */
  public static Optional<String> findIn(String message) {
    int index = message.indexOf(PREFIX);
    return index < 0 ? Optional.empty() : Optional.of(message.substring(index));
  }

  /**
   * Adds to a BUSY failure what is running and how to kill it. Returns any other failure unchanged.
   */
  static RedisFailure explained(RedisFailure failure, RedisSession session) {
    String reply = failure.message();
    if (!reply.startsWith(PREFIX)) {
      return failure;
    }
    if (reply.contains("SCRIPT KILL")) {
      return busy("a script: SCRIPT KILL ends it");
    }
    return reply.contains("FUNCTION KILL")
        ? busy("%s: FUNCTION KILL ends it".formatted(function(session)))
        : failure;
  }

  private static RedisFailure busy(String what) {
    return new RedisFailure(
        Kind.REFUSED, PREFIX + "with " + what + ", unless it has already written data");
  }

  private static String function(RedisSession session) {
    try {
      Matcher name = FUNCTION.matcher(session.call(FUNCTION_STATS));
      return name.find() ? "the function \"%s\"".formatted(name.group(1)) : "a function";
    } catch (RedisFailure e) {
      // The function may have ended, or this user may not run FUNCTION STATS.
      return "a function";
    }
  }
}
