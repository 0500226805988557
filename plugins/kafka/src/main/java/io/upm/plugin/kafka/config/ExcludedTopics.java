package io.upm.plugin.kafka.config;

import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The topics that are neither backed up nor archived.
 *
 * @param patterns names separated by commas, in which {@code *} stands for any text
 */
public record ExcludedTopics(String patterns) {
  public static final String PARAMETER = "backup_excluded_topics";

  public static ExcludedTopics of(Path configuration) {
    return new ExcludedTopics(KafkaSettings.read(configuration).getOrDefault(PARAMETER, ""));
  }

  boolean isValid() {
    return names().allMatch(name -> name.matches("[A-Za-z0-9._*-]{1,249}"));
  }

  public boolean matches(String topic) {
    return names().anyMatch(name -> matches(name.split("\\*", -1), topic));
  }

  /** A regular expression with several wildcards could take exponential time. */
  private static boolean matches(String[] parts, String topic) {
    if (parts.length == 1 || !topic.startsWith(parts[0])) {
      return topic.equals(parts[0]);
    }
    int from = parts[0].length();
    for (int index = 1; index < parts.length - 1; index++) {
      from = topic.indexOf(parts[index], from);
      if (from < 0) {
        return false;
      }
      from += parts[index].length();
    }
    return topic.substring(from).endsWith(parts[parts.length - 1]);
  }

  private Stream<String> names() {
    return Stream.of(patterns.split("[,\\s]+", -1)).filter(name -> !name.isEmpty());
  }
}
