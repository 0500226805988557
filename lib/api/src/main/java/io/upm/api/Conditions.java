package io.upm.api;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Helpers for status conditions. */
public final class Conditions {
  public static final String TRUE = "True";
  public static final String FALSE = "False";
  public static final String UNKNOWN = "Unknown";

  /** A message may quote a user's input or a server's answer, and is copied to other objects. */
  public static final int MAX_MESSAGE_LENGTH = 8000;

  private Conditions() {}

  /**
   * A condition without its transition time.
   *
   * @param reason in CamelCase
   * @param message for the user, with what to do if an action is needed
   */
  public record DesiredCondition(String type, String status, String reason, String message) {
    public static DesiredCondition is(String type, String reason, String message) {
      return new DesiredCondition(type, TRUE, reason, message);
    }

    public static DesiredCondition not(String type, String reason, String message) {
      return new DesiredCondition(type, FALSE, reason, message);
    }

    public static DesiredCondition when(boolean holds, String type, String reason, String message) {
      return new DesiredCondition(type, holds ? TRUE : FALSE, reason, message);
    }
  }

  /** Returns exactly the desired conditions. A transition time changes only with the status. */
  public static List<Condition> merge(
      @Nullable List<Condition> old,
      List<DesiredCondition> desired,
      @Nullable Long generation,
      Instant now) {
    return desired.stream()
        .map(next ->
            new ConditionBuilder()
                .withType(next.type())
                .withStatus(next.status())
                .withReason(next.reason())
                .withMessage(shorten(next.message()))
                .withObservedGeneration(generation)
                .withLastTransitionTime(
                    find(old, next.type())
                        .filter(last -> next.status().equals(last.getStatus()))
                        .map(Condition::getLastTransitionTime)
                        .orElseGet(() -> time(now)))
                .build())
        .toList();
  }

  public static Optional<Condition> find(@Nullable List<Condition> conditions, String type) {
    return conditions == null
        ? Optional.empty()
        : conditions.stream().filter(one -> type.equals(one.getType())).findFirst();
  }

  public static boolean isTrue(@Nullable List<Condition> conditions, String type) {
    return find(conditions, type).filter(one -> TRUE.equals(one.getStatus())).isPresent();
  }

  /**
   * Whether a topology with these conditions couldn't be observed, so that the node entries in its
   * status are those of an earlier observation.
   */
  public static boolean isTopologyUnobserved(List<Condition> conditions) {
    return find(conditions, ConditionTypes.TOPOLOGY_READY)
            .filter(one -> FALSE.equals(one.getStatus()))
            .isPresent()
        && find(conditions, ConditionTypes.RESOURCE_READY).isEmpty();
  }

  /** Formats a time as Kubernetes does, in UTC and whole seconds. */
  public static String time(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Returns a message for use inside another sentence. */
  public static String withoutPeriod(String message) {
    return message.strip().replaceFirst("[.;]$", "");
  }

  /** Cuts the middle out of a long message, whose end often says what to do. */
  public static String shorten(String message) {
    int half = MAX_MESSAGE_LENGTH / 2 - 2;
    return message.codePointCount(0, message.length()) <= MAX_MESSAGE_LENGTH
        ? message
        : message.substring(0, message.offsetByCodePoints(0, half))
            + " … "
            + message.substring(message.offsetByCodePoints(message.length(), -half));
  }
}
