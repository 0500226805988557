package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A PVC's expansions of the last 24 hours, which it has as an annotation. Clouds limit their number:
 * EBS allows four. Has no side effects.
 */
record RecentExpansions(PersistentVolumeClaim claim, Instant now) {
  /** Each entry has the previous size in bytes, and the Unix time: {@code BYTES@SECONDS}. */
  static final String ANNOTATION = "upm.io/expansions";

  private static final Pattern ENTRY = Pattern.compile("(\\d{1,18})@(\\d{1,12})");
  private static final Duration PERIOD = Duration.ofDays(1);

  private record Expansion(long fromBytes, Instant at) {}

  /** Counts those that have taken effect. A pending one would otherwise enlarge its own step. */
  long countCompleted(long fileSystemBytes) {
    long size = Math.min(fileSystemBytes, ClaimObjects.capacityBytes(claim));
    return read().filter(expansion -> expansion.fromBytes() < size).count();
  }

  /** Returns the annotation's value with an expansion that starts now. */
  String withAnother(long fileSystemBytes) {
    var added = new Expansion(Math.max(fileSystemBytes, ClaimObjects.capacityBytes(claim)), now);
    return Stream.concat(read().filter(one -> one.fromBytes() != added.fromBytes()), Stream.of(added))
        .map(one -> one.fromBytes() + "@" + one.at().getEpochSecond())
        .collect(Collectors.joining(","));
  }

  String annotation() {
    return claim.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "");
  }

  private Stream<Expansion> read() {
    return ENTRY
        .matcher(annotation())
        .results()
        .map(entry -> new Expansion(Long.parseLong(entry.group(1)), Instant.ofEpochSecond(Long.parseLong(entry.group(2)))))
        .filter(expansion -> expansion.at().plus(PERIOD).isAfter(now));
  }
}
