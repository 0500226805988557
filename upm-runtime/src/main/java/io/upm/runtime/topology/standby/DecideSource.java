package io.upm.runtime.topology.standby;

import io.upm.api.ConditionTypes;
import io.upm.api.GrpcCallStatus;
import io.upm.api.StandbyReasons;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply.Role;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.StandbyProtocol;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Overrules the topology manager of a set that isn't a standby, where another cluster is involved.
 * Has no side effects.
 *
 * <p>A switchover has three steps. The demotion is persisted, which suspends the manager. The
 * primary then stops its writes and archives them. Finally the handover is persisted, and only
 * after that do the agents publish it. So the switchover can be aborted until the last step, and
 * the manager never runs after it.
 *
 * @param report the manager's report
 */
public record DecideSource(
    StandbyMemory state, List<Node> nodes, TopologyReport report, Instant now) {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration DEMOTION_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  /** Returns the call of a set that {@linkplain StandbyMemory#isDemoting is demoting}. */
  public static Decision.Call demotion(StandbyMemory state) {
    return new Decision.Call(
        state.memory().source().orElseThrow(),
        StandbyProtocol.DEMOTE_ACTION,
        Map.of(),
        "demote",
        state.successor() + " is ready to take over");
  }

  /** Returns the handover, if the demotion has succeeded. */
  public static Optional<Decision> handover(
      StandbyMemory state, Optional<GrpcCallStatus> demotion) {
    return demotion
        .filter(call -> call.phase() == GrpcCallStatus.Phase.SUCCEEDED)
        .map(call ->
            new Decision.Remember(
                state.handedOver(StandbyCodec.decodeFinalPosition(call.values())),
                "every commit is archived, and %s takes over".formatted(state.successor())));
  }

  /**
   * Returns the next decision.
   *
   * @param planned the manager's decision
   * @param demotion the status of the {@link #demotion} call
   */
  public Decision decide(Decision planned, Optional<GrpcCallStatus> demotion) {
    boolean hasPrimary = state.memory().source().isPresent();
    Optional<StandbyNode> superseded =
        units()
            .filter(unit ->
                unit.isSuperseded()
                    && (!hasPrimary
                        || unit.epoch() > state.epoch()
                        || (wasFenced(unit) && unit.epoch() == state.epoch())))
            .findFirst();
    if (superseded.isPresent()) {
      return stepDown(superseded.get());
    }
    if (state.isDemoting()) {
      return handover(state, demotion).orElseGet(() -> continueDemotion(demotion));
    }
    if (!hasPrimary && any(Role.LEAVING)) {
      return Decision.WaitFor.forUser(
          "the units have the data of spec.standbyOf.source. Currently their volumes have other data",
          "to keep that data, remove spec.standbyOf. To replace it, run for each unit: upm run UNIT "
              + StandbyProtocol.RESEED_ACTION
              + " --stop-engine");
    }
    if ((!hasPrimary || state.isPaired())
        && !isWritable()
        && !isRoleKnown()
        && !(planned instanceof Decision.WaitFor)) {
      return Decision.WaitFor.forUser(
          "an agent has checked that no standby in another cluster has taken over",
          refusal()
              .orElse(
                  "if that takes more than a minute, check that the runtime can reach the agents"));
    }
    if (!state.isPaired() && any(Role.SOURCE) && state.memory().intent().isEmpty()) {
      return new Decision.Remember(state.paired(), "the set has a standby");
    }
    return planned instanceof Decision.Nothing ? startDemotion().orElse(planned) : planned;
  }

  /**
   * Returns the primary, if its agent must be asked before a decision takes effect. A manager takes
   * a fenced server for a restarted or failed one, and the health facts show the fence only after
   * the next probe. An agent stores its role before it fences, so its answer is never that late.
   */
  public Optional<String> primaryToConfirm(Decision decision) {
    boolean acts = !(decision instanceof Decision.WaitFor || decision instanceof Decision.Nothing);
    return primary()
        .filter(unit -> acts && state.isPaired() && !state.isDemoting() && !isWritable())
        .map(StandbyNode::name);
  }

  /**
   * Returns the decision that holds after the {@link #primaryToConfirm} was asked. An agent that
   * doesn't answer blocks only the steps on its own running server, and so no failover.
   */
  public Decision confirm(
      Decision decision, Optional<StandbyNode> answer, Set<String> unreachableServers) {
    if (answer.isPresent()) {
      return answer
          .filter(unit -> unit.isSuperseded() && unit.epoch() >= state.epoch())
          .map(this::stepDown)
          .orElse(decision);
    }
    String primary = state.memory().source().orElseThrow();
    boolean isRunning =
        !unreachableServers.contains(primary)
            && nodes.stream().noneMatch(node -> node.name().equals(primary) && node.withdrawn());
    return isRunning
            && decision instanceof Decision.Perform(Step step)
            && step.node().equals(primary)
        ? Decision.WaitFor.forUser(
            "the agent of %s has confirmed that it is not fenced".formatted(primary),
            "if that takes more than a minute, check that the runtime can reach that agent")
        : decision;
  }

  private Decision stepDown(StandbyNode superseded) {
    return new Decision.Remember(
        state.standby(superseded.epoch()),
        "%s is the primary, so this set accepts no writes".formatted(superseded.peer()));
  }

  /** A fenced primary with spec.standbyOf follows at once. Another unit may only be late. */
  private boolean wasFenced(StandbyNode superseded) {
    return superseded.is(Role.FENCED)
        || state.memory().source().equals(Optional.of(superseded.name()));
  }

  private boolean isRoleKnown() {
    return !nodes.stream().allMatch(Node::managed)
        || any(Role.SOURCE)
        || any(Role.LEAVING)
        || (!any(Role.CHECKING)
            && nodes.stream().anyMatch(node -> node.health().filter(Health::alive).isPresent()));
  }

  private Optional<Decision> startDemotion() {
    if (!isWritable()
        || state.memory().intent().isPresent()
        || state.lastAttempt().plus(RETRY_DELAY).isAfter(now)) {
      return Optional.empty();
    }
    return primary()
        .filter(unit -> unit.is(Role.LEAVING))
        .flatMap(unit ->
            unit.reply()
                .nextEpoch()
                .map(epoch ->
                    new Decision.Remember(
                        state.demoting(unit.peer(), unit.reply().successorId(), epoch, now),
                        "the switchover to %s begins".formatted(unit.peer()))));
  }

  private Decision continueDemotion(Optional<GrpcCallStatus> call) {
    Decision.Call demotion = demotion(state);
    boolean isRunning =
        call.filter(status -> status.phase() == GrpcCallStatus.Phase.RUNNING).isPresent();
    boolean isOverdue =
        state
            .lastAttempt()
            .plus(isRunning && primary().isPresent() ? DEMOTION_TIMEOUT : START_TIMEOUT)
            .isBefore(now);
    if (!isOverdue && call.filter(GrpcCallStatus::ended).isEmpty()) {
      return demotion;
    }
    String reason =
        "%s was not demoted: %s"
            .formatted(
                demotion.node(), call.map(GrpcCallStatus::message).orElse("the action timed out"));
    return new Decision.Remember(
        state.aborted(reason, now), "the switchover is aborted, because " + reason);
  }

  /** Returns the condition of a set that has anything to do with another cluster. */
  public Optional<TopologyCondition> condition() {
    if (state.isDemoting()) {
      return condition(
          StandbyReasons.DEMOTING,
          "The primary is stopping its writes, so that %s can take over."
              .formatted(state.successor()));
    }
    Optional<String> notice = primary().flatMap(unit -> unit.reply().notice());
    Optional<StandbyNode> leaving = units().filter(unit -> unit.is(Role.LEAVING)).findFirst();
    if (leaving.isPresent()) {
      return condition(
          StandbyReasons.SWITCHOVER_PENDING,
          joined(
              Optional.of(
                  "This set stays the primary until %s can take over."
                      .formatted(leaving.get().peer())),
              notice,
              refusal(),
              Optional.of("This set must be ready first.").filter(_ -> !report.ready()),
              state
                  .lastFailure()
                  .map("The switchover is retried. In the last attempt, %s."::formatted)));
    }
    Optional<String> detachedFrom =
        units()
            .flatMap(unit -> unit.reply().detachedFrom().stream())
            .findFirst()
            .or(state::detachedFrom);
    // Once a detached set has standbys of its own, it is a source like any other.
    if (detachedFrom.isPresent()
        && refusal().isEmpty()
        && primary().filter(unit -> !unit.peer().isEmpty()).isEmpty()) {
      return condition(
          StandbyReasons.DETACHED,
          joined(
              Optional.of("This set is independent of %s.".formatted(detachedFrom.get())),
              state.promotion(),
              Optional.of(
                  "With spec.standbyOf.detach: false, it moves its data aside and is a standby again."),
              notice));
    }
    return state.isPaired()
        ? condition(
            refusal().isPresent() ? StandbyReasons.STANDBY_REFUSED : StandbyReasons.SOURCE,
            joined(
                primary()
                    .map(StandbyNode::peer)
                    .filter(peer -> !peer.isEmpty())
                    .map("This set is the source of %s."::formatted)
                    .or(() -> Optional.of("This set is the primary.")),
                state.promotion(),
                notice,
                refusal()))
        : refusal().flatMap(message -> condition(StandbyReasons.RECORD_REFUSED, message));
  }

  /** Returns which record in the bucket the set ignores. The primary's knowledge is the newest. */
  public Optional<String> refusal() {
    return primary()
        .map(Stream::of)
        .orElseGet(this::units)
        .flatMap(unit -> unit.reply().refusal().stream())
        .findFirst();
  }

  private static Optional<TopologyCondition> condition(String reason, String message) {
    return Optional.of(new TopologyCondition(ConditionTypes.STANDBY, false, reason, message));
  }

  private static String joined(Optional<?>... sentences) {
    return Stream.of(sentences)
        .flatMap(Optional::stream)
        .map(Object::toString)
        .collect(Collectors.joining(" "));
  }

  private boolean isWritable() {
    return report.nodes().stream()
        .anyMatch(node -> node.route().equals(Optional.of(NodeReport.Route.READWRITE)));
  }

  private Optional<StandbyNode> primary() {
    return units()
        .filter(unit -> state.memory().source().equals(Optional.of(unit.name())))
        .findFirst();
  }

  private boolean any(Role role) {
    return units().anyMatch(unit -> unit.is(role));
  }

  private Stream<StandbyNode> units() {
    return StandbyNode.fromFacts(nodes).stream();
  }
}
