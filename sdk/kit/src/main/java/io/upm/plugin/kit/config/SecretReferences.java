package io.upm.plugin.kit.config;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.instance.Accounts;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves {@code ${secret:KEY}} in the value of a parameter with that key of the set's Secret. Do
 * that in the agent, when the value is used, so that no object or rendered file has the secret.
 */
public final class SecretReferences {
  /** Matches one reference. Its group is the key. */
  public static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:(\\w[\\w.-]*)}");

  private static final Pattern ATTEMPT =
      Pattern.compile("(?i)\\$\\{\\s*secret\\s*:[^}\\n]{0,40}}?");

  private SecretReferences() {}

  public static boolean occurIn(String text) {
    return REFERENCE.matcher(text).find();
  }

  /** Refuses a mistyped reference, which would become a password that every reader knows. */
  public static Optional<Problem> check(String parameter, String text) {
    return ATTEMPT
        .matcher(REFERENCE.matcher(text).replaceAll(""))
        .results()
        .findFirst()
        .map(typo ->
            new Problem(
                "spec.parameters." + parameter,
                typo.group(),
                "write ${secret:KEY}, with a key of the UnitSet's Secret"));
  }

  /**
   * Returns the text with the Secret's values.
   *
   * @param escape makes a value fit for the place of its reference
   * @throws PluginException if a key is missing or empty; it is retryable, because the kubelet
   *     updates the mounted Secret with a delay
   */
  public static String resolve(
      String parameter, String text, Accounts accounts, UnaryOperator<String> escape) {
    return REFERENCE
        .matcher(text)
        .replaceAll(reference -> {
          String key = reference.group(1);
          Password value =
              accounts
                  .password(key)
                  .filter(password -> !password.isEmpty())
                  .orElseThrow(() ->
                      PluginException.retryable(
                          "spec.parameters.%s refers to the key %s, which the UnitSet's Secret lacks. Add that key to the Secret."
                              .formatted(parameter, key),
                          null));
          return Matcher.quoteReplacement(escape.apply(value.reveal()));
        });
  }

  /**
   * Returns an engine's error about a resolved text. If the text has references, the error ends
   * before its first quote, because it may quote any part of a value.
   */
  public static String withoutValues(String error, String text) {
    return occurIn(text) ? error.replaceFirst("(?s)['\"`].*", "<redacted>") : error;
  }
}
