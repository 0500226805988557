package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.MaskScript;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the server's errors during a masking into failures that show no value of a row. MySQL has
 * such values in many messages, not always in quotes, and doesn't escape them.
 */
record MaskErrors(MaskScript script) {
  /** The errors whose messages quote only names and the statement. */
  private static final Set<Integer> WITHOUT_VALUES =
      Set.of(
          1046, 1048, 1049, 1050, 1051, 1052, 1054, 1064, 1091, 1093, 1136, 1146, 1264, 1265, 1305,
          1360, 1364, 1406, 3105, 3730, 3819);

  /** The errors of SIGNAL, whose whole text comes from a stored program. */
  private static final Set<Integer> SIGNALS = Set.of(1642, 1643, 1644);

  private static final Pattern CLIENT_ERROR =
      Pattern.compile("(?m)^ERROR (\\d{1,5})(?: \\(\\w+\\))? at line (\\d+): (.*)");

  /** An error that the {@code mysql} client has printed. */
  record ClientError(int code, int line, String message) {
    static Optional<ClientError> in(String output) {
      Matcher error = CLIENT_ERROR.matcher(output);
      return error.find()
          ? Optional.of(
              new ClientError(
                  Integer.parseInt(error.group(1)),
                  Integer.parseInt(error.group(2)),
                  error.group(3)))
          : Optional.empty();
    }
  }

  PluginException ofScript(ClientError error) {
    return script.failure(
        "line %d: %s".formatted(error.line(), describe(error.code(), error.message())));
  }

  /** Returns the failure of one of UPM's own statements. */
  PluginException of(String what, SQLException error) {
    return script.failure(
        "%s: %s"
            .formatted(what, describe(error.getErrorCode(), String.valueOf(error.getMessage()))));
  }

  /** Returns the failure of one of UPM's own programs. */
  PluginException of(String what, String output) {
    return script.failure(
        "%s: %s"
            .formatted(
                what,
                ClientError.in(output)
                    .map(error -> describe(error.code(), error.message()))
                    .orElseGet(() -> beforeValues(output.strip()))));
  }

  private static String describe(int code, String message) {
    if (SIGNALS.contains(code)) {
      return "error %d: SIGNAL has raised it".formatted(code);
    }
    // An apostrophe would count as the start of a quoted value.
    String text =
        message.replace("Can't ", "Cannot ").replace("can't ", "cannot ").replace("n't ", " not ");
    return "error %d: %s"
        .formatted(
            code,
            WITHOUT_VALUES.contains(code)
                ? text.replaceFirst(" in '([a-z]+ (list|clause))'$", " in the $1")
                : beforeValues(text));
  }

  private static String beforeValues(String message) {
    return message.replaceFirst("(?s)['\"`(\\d\\n].*", "<redacted>");
  }
}
