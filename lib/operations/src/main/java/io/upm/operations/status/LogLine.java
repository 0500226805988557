package io.upm.operations.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A line of a Pod's log, which the agent and the engine share.
 *
 * @param source {@value #AGENT}, {@value #ENGINE}, or the name of the engine's log file that the
 *     line comes from
 * @param text the content of the line
 */
public record LogLine(String source, String text) {
  public static final String ALL = "all";
  public static final String AGENT = "agent";
  public static final String ENGINE = "engine";

  /** Matches the log format of the agent and of the launcher. */
  private static final Pattern AGENT_LINE =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z (?:ERROR|WARN|INFO|DEBUG) agent .*|launcher: .*");

  /**
   * The prefix of lines that the agent forwards from a log file. An engine may also write its own
   * JSON.
   */
  private static final String FORWARDED_PREFIX = "{\"time\":\"";

  private static final JsonMapper JSON = new JsonMapper();

  public static LogLine of(String line) {
    if (AGENT_LINE.matcher(line).matches()) {
      return new LogLine(AGENT, line);
    }
    return line.startsWith(FORWARDED_PREFIX) ? parseForwarded(line) : new LogLine(ENGINE, line);
  }

  /** Changes the text of a line. A forwarded line keeps its other fields. */
  public static String replaceText(String line, UnaryOperator<String> change) {
    String text = of(line).text();
    String changed = change.apply(text);
    if (text.equals(line)) {
      return changed;
    }
    try {
      return JSON.readValue(line, ObjectNode.class).put("message", changed).toString();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("The line was parsed before.", e);
    }
  }

  private static LogLine parseForwarded(String line) {
    try {
      JsonNode object = JSON.readTree(line);
      if (object.path("unit").isTextual()
          && object.path("source").isTextual()
          && object.path("message").isTextual()) {
        return new LogLine(object.path("source").asText(), object.path("message").asText());
      }
    } catch (JsonProcessingException e) {
      // The engine wrote this line itself, or it was truncated.
      return new LogLine(ENGINE, line);
    }
    return new LogLine(ENGINE, line);
  }

  /**
   * Selects the lines of the agent, of the engine including its log files, of one log file, or all
   * lines.
   */
  public static Predicate<LogLine> filter(String selector) {
    return switch (selector) {
      case ALL -> line -> true;
      case ENGINE -> line -> !line.source.equals(AGENT);
      default -> line -> line.source.equals(selector);
    };
  }
}
