package io.upm.runtime.topology.standby;

import io.upm.api.ConditionTypes;
import io.upm.api.StandbyReasons;
import io.upm.records.standby.FollowedSource;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.PrimaryClaim;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.records.standby.StandbyReply.Divergence;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.StandbyProtocol;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Builds a standby's status and routes. It never routes writes. Has no side effects.
 *
 * @param readings the answer of each unit
 */
public record StandbyReport(
    DecideStandby standby, Map<String, Reading<StandbyNode>> readings, String set) {
  public TopologyReport report() {
    List<NodeReport> nodes =
        readings.entrySet().stream()
            .map(entry ->
                entry
                    .getValue()
                    .value()
                    .map(this::reportOf)
                    .orElseGet(() ->
                        new NodeReport(
                            entry.getKey(),
                            "None",
                            false,
                            entry.getValue().why(),
                            OptionalLong.empty(),
                            "",
                            Optional.empty(),
                            Map.of())))
            .toList();
    Optional<String> problem =
        nodes.stream()
            .filter(node -> !node.ready())
            .findFirst()
            .map(node -> node.name() + ": " + node.problem());
    return new TopologyReport(
        nodes,
        problem.isEmpty(),
        problem.orElse("all units follow " + source() + notice().replaceFirst("^ ", ". ")));
  }

  private NodeReport reportOf(StandbyNode unit) {
    String problem = problemOf(unit);
    StandbyReply reply = unit.reply();
    // Reads go on while the source or the bucket is unavailable.
    boolean servesReads =
        standby.isReleased(unit)
            || (unit.is(Role.FOLLOWING)
                && reply.dataUntil().isPresent()
                && reply.divergence() == Divergence.NONE);
    return new NodeReport(
        unit.name(),
        unit.is(Role.FENCED) ? "None" : "Standby",
        problem.isEmpty(),
        problem,
        reply.lag().stream().mapToLong(Duration::toSeconds).findFirst(),
        reply.position().orElse(""),
        servesReads ? Optional.of(NodeReport.Route.READONLY) : Optional.empty(),
        StandbyCodec.encodeStatus(
            new FollowedSource(
                source(),
                reply.epoch(),
                reply.isStreaming(),
                reply.dataUntil(),
                reply.follower(),
                reply.differingParameters())));
  }

  private String problemOf(StandbyNode unit) {
    if (standby.isDetaching()) {
      return unit.reply().problem().orElse("The set is being detached." + target());
    }
    if (isFenced() && !standby.isPromoting()) {
      return "It is fenced, because %s was promoted.".formatted(source());
    }
    if (standby.isPromoting()) {
      return unit.reply().problem().orElse("The set is being promoted.");
    }
    if (!unit.is(Role.FOLLOWING)) {
      return "It doesn't follow the source. If that lasts, run: upm run %s %s --stop-engine -n %s"
          .formatted(unit.name(), StandbyProtocol.RESEED_ACTION, standby.namespace());
    }
    return unit.reply()
        .problem()
        .orElse(unit.reply().position().isPresent() ? "" : "It is starting to follow the source.");
  }

  public TopologyCondition condition() {
    if (standby.isDetaching()) {
      return condition(
          StandbyReasons.DETACHING,
          "This set applies the logs that are due, and then accepts writes independently of its source."
              + target());
    }
    if (standby.isOfKind(StandbyReply.Promotion.RESUMING)) {
      return condition(
          StandbyReasons.PROMOTING,
          "This set fences %s, and then resumes with its own data.".formatted(source()));
    }
    if (standby.isPromoting()) {
      return condition(
          StandbyReasons.PROMOTING,
          "This set applies the last logs of its source, and then accepts writes.");
    }
    if (isFenced()) {
      return condition(
          StandbyReasons.FENCED,
          "%1$s was promoted without this set, which accepts no writes and keeps its data. To follow that set, save the commits that you need, and set spec.standbyOf.source to %1$s. If the promotion was a mistake, fence that set and resume with this data: upm promote %2$s --accept-data-loss -n %3$s. If this is a new, unrelated database, create it under another name.%4$s"
              .formatted(source(), set, standby.namespace(), notice()));
    }
    String notice = notice() + differingParameters();
    return standby.isPromotionRequested()
        ? condition(
            StandbyReasons.PROMOTION_PENDING,
            "This set takes over once %s names it in spec.standbyOf.%s If that set is lost, run: upm promote %s --accept-data-loss -n %s"
                .formatted(source(), notice, set, standby.namespace()))
        : condition(
            StandbyReasons.FOLLOWING, "This set is a standby of %s.%s".formatted(source(), notice));
  }

  /** Returns up to when the most advanced unit has every commit, plus its intended delay. */
  public Optional<Instant> currentUntil() {
    return standby.units().stream()
        .flatMap(
            unit -> unit.reply().dataUntil().map(time -> time.plus(unit.reply().delay())).stream())
        .max(Comparator.naturalOrder());
  }

  private static TopologyCondition condition(String reason, String message) {
    return new TopologyCondition(ConditionTypes.STANDBY, true, reason, message);
  }

  /** Says where the units stop. One that has not arrived there counts first. */
  private String target() {
    return standby.units().stream()
        .map(unit -> unit.reply().follower())
        .filter(follower -> follower.until().isPresent())
        .min(Comparator.comparing(FollowerStatus::target))
        .map(StandbyReport::describe)
        .orElse("");
  }

  private static String describe(FollowerStatus follower) {
    Instant until = follower.until().orElseThrow();
    if (until.equals(StandbySettings.HOLD)) {
      return " It is held, and applies no logs until spec.standbyOf.hold is removed.";
    }
    return switch (follower.target()) {
      case NOT_REACHED ->
          " It advances to %s, once the source's archive reaches that time. If the source is idle, commit any write there. If it is lost, choose an earlier time."
              .formatted(until);
      case REACHED -> " It is held at %s, until spec.standbyOf.until is changed.".formatted(until);
      case PASSED -> " It has already passed %s.".formatted(until);
    };
  }

  private String notice() {
    return target()
        + standby.units().stream()
            .flatMap(unit -> unit.reply().refusal().or(unit.reply()::notice).stream())
            .findFirst()
            .map(text -> " " + text)
            .orElse("");
  }

  private String differingParameters() {
    return standby.units().stream()
        .flatMap(unit -> unit.reply().differingParameters().stream())
        .findFirst()
        .map(text -> " " + text)
        .orElse("");
  }

  private boolean isFenced() {
    return standby.units().stream().anyMatch(unit -> unit.is(Role.FENCED));
  }

  private String source() {
    return standby.units().stream()
        .filter(StandbyNode::isSuperseded)
        .map(StandbyNode::peer)
        .findFirst()
        .orElse(standby.state().handover().map(PrimaryClaim::primary).orElse("another set"));
  }
}
