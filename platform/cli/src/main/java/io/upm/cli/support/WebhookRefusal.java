package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An admission webhook's refusal, which is a mistake in a spec, and not a fault of the cluster.
 *
 * @param problems the webhook's own message, in which each problem starts with its field
 */
public record WebhookRefusal(String problems) {
  private static final String DENIAL = "denied the request: ";
  private static final Pattern FIELD = Pattern.compile("(?<=^|; )spec\\.(\\w+)(?=: )");

  /** Returns empty for any other failure. */
  public static Optional<WebhookRefusal> of(KubernetesClientException failure) {
    return Optional.ofNullable(failure.getStatus())
        .map(Status::getMessage)
        .filter(message -> message.contains(DENIAL))
        .map(message ->
            new WebhookRefusal(message.substring(message.indexOf(DENIAL) + DENIAL.length())));
  }

  public String message() {
    return "the spec was refused: " + problems;
  }

  /**
   * Returns the problems with options in place of their fields, such as {@code --time-zone} for
   * {@code spec.timeZone}. Returns empty if the user has given no such option.
   */
  public Optional<String> messageForOptions(Predicate<String> isGiven) {
    String message =
        FIELD
            .matcher(problems)
            .replaceAll(field -> {
              String option =
                  "--" + field.group(1).replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
              return Matcher.quoteReplacement(isGiven.test(option) ? option : field.group());
            });
    return Optional.of(message).filter(_ -> !message.equals(problems));
  }
}
