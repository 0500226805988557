package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.instance.Instance;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The script that masks a clone's data. */
public record MaskScript(String text) {
  /**
   * Returns the script in a restore's parameter.
   *
   * @throws PluginException of kind USER unless the instance is a clone, whose data may be lost
   */
  public static Optional<MaskScript> of(@Nullable String parameter, Instance instance) {
    if (parameter != null && !ClonedServer.isClone(instance)) {
      throw PluginException.user("The parameter mask is only for clones. Use: upm clone --mask");
    }
    // Some editors start a file with a byte order mark.
    return Optional.ofNullable(parameter)
        .map(script -> new MaskScript(script.replaceFirst("^\uFEFF", "")));
  }

  /**
   * Returns the failure for an engine's error, which may quote an original value. So the error ends
   * before the first quoted text that the script doesn't have.
   */
  public PluginException failure(String error) {
    Matcher quoted = Pattern.compile("(?s)(['\"`])(.*?)(\\1|$)").matcher(error);
    String shown = error;
    while (quoted.find()) {
      if (!text.toLowerCase(Locale.ROOT).contains(quoted.group(2).toLowerCase(Locale.ROOT))) {
        shown = error.substring(0, quoted.start()) + "<redacted>";
        break;
      }
    }
    return PluginException.user("The masking script failed: " + shown);
  }
}
