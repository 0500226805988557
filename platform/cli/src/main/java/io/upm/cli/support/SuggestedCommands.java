package io.upm.cli.support;

import io.upm.operations.ShellWords;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Adds the user's {@code --context} to the commands that a message suggests. A standby usually has
 * its source's name and namespace, so a pasted command would otherwise act on production.
 */
public final class SuggestedCommands {
  private static final Pattern NAMESPACE_OPTION =
      Pattern.compile("(?<=\\s)-n\\s+[a-z0-9]([a-z0-9-]*[a-z0-9])?");

  private SuggestedCommands() {}

  public static String inContext(CommandLine command, String text) {
    ParseResult options = command.getParseResult();
    // A message of a switchover may be about either cluster.
    if (options == null
        || !options.hasMatchedOption("--context")
        || options.hasMatchedOption("--to-context")
        || options.hasMatchedOption("--to-kubeconfig")) {
      return text;
    }
    String word = ShellWords.quoteIfNeeded(options.matchedOptionValue("--context", ""));
    return NAMESPACE_OPTION
        .matcher(text)
        .replaceAll("$0 --context " + Matcher.quoteReplacement(word));
  }
}
