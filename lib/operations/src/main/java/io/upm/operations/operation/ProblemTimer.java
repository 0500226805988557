package io.upm.operations.operation;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Measures how long a waiting command has observed each problem. A condition's transition time
 * can't say that, because it stays when the reason changes. The times of a recurring problem add
 * up.
 */
public final class ProblemTimer {
  /** Counters, times and ids change while the problem stays the same. A unit's number doesn't. */
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w-])\\w*\\d[\\w-]*");

  private final Duration threshold;
  private final Map<String, Duration> observed = new HashMap<>();
  private Set<String> previous = Set.of();
  private Instant previousTime = Instant.EPOCH;

  public ProblemTimer(Duration threshold) {
    this.threshold = threshold;
  }

  /** Records all problems of one check. */
  public void observe(List<String> problems, Instant now) {
    Set<String> current = problems.stream().map(ProblemTimer::key).collect(Collectors.toSet());
    current.stream()
        .filter(previous::contains)
        .forEach(key -> observed.merge(key, Duration.between(previousTime, now), Duration::plus));
    previous = current;
    previousTime = now;
  }

  public boolean hasLasted(String problem) {
    return observed.getOrDefault(key(problem), Duration.ZERO).compareTo(threshold) >= 0;
  }

  static String key(String problem) {
    return NUMBER.matcher(problem).replaceAll("#");
  }
}
