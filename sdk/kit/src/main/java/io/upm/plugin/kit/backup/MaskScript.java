package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.instance.Instance;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The script that masks a clone's data. */
public record MaskScript(String text) {
  private static final Pattern QUOTED = Pattern.compile("(?s)(['\"`])(.*?)(\\1|$)");

  /** MySQL runs a comment that starts with an exclamation mark. */
  private static final Pattern NO_STATEMENT =
      Pattern.compile("(?s)(--|#)[^\\r\\n]*|/\\*(?!!).*?(\\*/|\\z)|[\\s;]");

  /**
   * Returns the script in a restore's parameter.
   *
   * @throws PluginException of kind USER unless the instance is a clone, whose data may be lost
   */
  public static Optional<MaskScript> of(@Nullable String parameter, Instance instance) {
    if (parameter != null && !ClonedServer.isClone(instance)) {
      throw PluginException.user("The parameter mask is only for clones. Use: upm clone --mask");
    }
    return Optional.ofNullable(parameter).map(MaskScript::parse);
  }

  /** A script without a statement would label the original data as masked. */
  static MaskScript parse(String text) {
    // Some editors start a file with a byte order mark.
    String script = text.replaceFirst("^\uFEFF", "");
    if (NO_STATEMENT.matcher(script).replaceAll("").isEmpty()) {
      throw PluginException.user("The masking script has only comments, so it would mask nothing.");
    }
    return new MaskScript(script);
  }

  /**
   * Returns the failure for an engine's error, which may quote an original value. So the error ends
   * before the first quoted text that the script doesn't have.
   */
  public PluginException failure(String error) {
    if (error.contains("No space left on device")) {
      return PluginException.user(
          "The volume became full during the masking, which rewrites all tables. Expand the source's volume, whose size the clone gets.");
    }
    Matcher quoted = QUOTED.matcher(error);
    String shown = error;
    while (quoted.find()) {
      if (!hasWord(quoted.group(2))
          || (quoted.end() < error.length()
              && Character.isLetterOrDigit(error.charAt(quoted.end())))) {
        shown = error.substring(0, quoted.start()) + "<redacted>";
        break;
      }
    }
    return PluginException.user("The masking script failed: " + shown);
  }

  /** An error may qualify a name that the script doesn't. */
  private boolean hasWord(String name) {
    String last = name.substring(name.lastIndexOf('.') + 1);
    return name.matches("\\w+(\\.\\w+)?")
        && Pattern.compile("\\b" + Pattern.quote(last) + "\\b", Pattern.CASE_INSENSITIVE)
            .matcher(text)
            .find();
  }
}
