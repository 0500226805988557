package io.upm.plugin.postgresql.online;

import java.util.Optional;
import org.postgresql.replication.LogSequenceNumber;

/**
 * What a fenced database continues. It decides whether the replication may have a gap, and has no
 * side effects.
 *
 * <p>A promotion of the publisher loses its slot. A promotion of the subscriber may lose changes
 * that the slot has discarded. Both start a new timeline.
 */
sealed interface LinkRecord {
  String PENDING = "pending";
  String RUNNING = "running";

  /** The database has the publisher's commits before this position, and no subscription. */
  record Pending(String publisherTimeline, String position) implements LinkRecord {}

  /** The subscription was started between these two timelines. */
  record Running(String publisherTimeline, String timeline) implements LinkRecord {}

  /**
   * The two servers as they are now.
   *
   * @param confirmed the position up to which the slot has discarded changes; empty if it is lost
   */
  record Observed(
      String publisherTimeline,
      String timeline,
      Optional<String> confirmed,
      boolean hasSubscription) {}

  static Optional<LinkRecord> parse(String text) {
    String[] words = text.split(" ", -1);
    return switch (words.length == 3 ? words[0] : "") {
      case PENDING -> Optional.of(new Pending(words[1], words[2]));
      case RUNNING -> Optional.of(new Running(words[1], words[2]));
      default -> Optional.empty();
    };
  }

  default String text() {
    return switch (this) {
      case Pending(String publisher, String position) ->
          String.join(" ", PENDING, publisher, position);
      case Running(String publisher, String own) -> String.join(" ", RUNNING, publisher, own);
    };
  }

  default boolean isGapless(Observed now) {
    return now.confirmed().isPresent()
        && switch (this) {
          case Pending(String publisher, String position) ->
              publisher.equals(now.publisherTimeline())
                  && LogSequenceNumber.valueOf(now.confirmed().get())
                          .compareTo(LogSequenceNumber.valueOf(position))
                      <= 0;
          case Running(String publisher, String own) ->
              now.hasSubscription()
                  && publisher.equals(now.publisherTimeline())
                  && own.equals(now.timeline());
        };
  }
}
