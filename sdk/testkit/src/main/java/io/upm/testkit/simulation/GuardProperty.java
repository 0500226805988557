package io.upm.testkit.simulation;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Checks that knowing less about the other nodes never allows more: a guard that is closed for an
 * observation stays closed if parts of that observation are missing.
 *
 * <p>The test names the parts of its observation record that can be missing, and passes each state
 * that its model reaches to {@link #check}. That hides the parts of each node, of all nodes but
 * one, and of the whole cluster, and compares the manager's answers. A node's own parts don't count
 * for its own guards, because a broken node must be restartable. The check uses no randomness, so a
 * failure replays with the seed of its history.
 *
 * <pre>{@code
 * var guards = new GuardProperty<>(manager).withNodeSource("servers").withClusterSource("quorum");
 * Outcome outcome = new Simulation<>(Model::new, guards::decide, troubled).run(1, 30);
 * assertThat(outcome.failure()).isEmpty();
 * assertThat(guards.exercised()).contains(Guard.RESTART, Guard.TOPOLOGY_READY);
 * }</pre>
 *
 * <p>Once it is configured, several threads may use it.
 *
 * @param <S> the record of {@code spec}
 * @param <O> the observation, which must be a record
 */
public final class GuardProperty<S extends Record, O> {
  /** An answer of a manager that permits a restart, a removal or the deletion of a volume. */
  public enum Guard {
    /** A node's {@link NodeReport#NEEDED} detail is empty, so it may be restarted or evicted. */
    RESTART,
    /** A node is reported as ready, so a rollout continues with the next one. */
    NODE_READY,
    /** The topology is ready, which scale-in, new volumes and the primary's restart wait for. */
    TOPOLOGY_READY,
    /** The decision is one of {@link #withDestructiveDecisions}. */
    DESTRUCTIVE_DECISION
  }

  /**
   * A guard that has opened because something was hidden.
   *
   * @param node the node that it is about; an empty string for the whole topology
   * @param hidden the nodes whose parts were hidden
   * @param full the observation that the model produced
   * @param partial that observation without the hidden parts
   */
  public record Opening<S, O>(
      Guard guard, String node, Set<String> hidden, S spec, O full, O partial, Memory memory) {}

  private record Permission(Guard guard, String node) {}

  private record Answer(TopologyReport report, Decision decision, Set<Permission> permissions) {}

  private record Gap<O>(String description, Set<String> hidden, O partial) {}

  private final TopologyManager<S, O> manager;
  private final List<List<String>> nodeSources = new ArrayList<>();
  private final Map<String, UnaryOperator<O>> clusterGaps = new LinkedHashMap<>();
  private final List<Predicate<Opening<S, O>>> exceptions = new ArrayList<>();
  private final Set<Guard> seenOpen = ConcurrentHashMap.newKeySet();
  private final Set<Guard> seenClosed = ConcurrentHashMap.newKeySet();
  private BiPredicate<Decision, Memory> isDestructive = (_, _) -> false;

  public GuardProperty(TopologyManager<S, O> manager) {
    this.manager = manager;
  }

  /**
   * Adds a source that can fail for each node, such as its server or its agent.
   *
   * @param components the components of the observation that the source fills, such as {@code
   *     servers} or {@code evidence.caughtUp}. Each is a set of node names or a map by node name. A
   *     hidden node's {@code Reading} becomes unknown, and any other entry is removed
   */
  public GuardProperty<S, O> withNodeSource(String... components) {
    nodeSources.add(List.of(components));
    return this;
  }

  /**
   * Adds a source of cluster-wide state that can fail.
   *
   * @param components the components of the observation that the source fills. A {@code Reading}
   *     becomes unknown, and an {@code Optional}, a map or a set becomes empty
   */
  public GuardProperty<S, O> withClusterSource(String... components) {
    return withBadObservation(
        String.join(" and ", components) + " unknown",
        observed -> ObservationParts.hide(observed, List.of(components), _ -> true));
  }

  /**
   * Adds an answer that says less than the real one, such as an empty list or a missing leader.
   *
   * @param description names it in a failure, after the word "with"
   */
  public GuardProperty<S, O> withBadObservation(String description, UnaryOperator<O> degrade) {
    clusterGaps.put(description, degrade);
    return this;
  }

  /**
   * Names the decisions that restart or release a node, or delete data. Such a decision counts as
   * refused only if the manager waits or does nothing, because another step may just come first.
   *
   * @param test gets the decision and the memory before it
   */
  public GuardProperty<S, O> withDestructiveDecisions(BiPredicate<Decision, Memory> test) {
    isDestructive = test;
    return this;
  }

  /** Accepts openings that are intended, such as one that prevents a deadlock. */
  public GuardProperty<S, O> except(Predicate<Opening<S, O>> isIntended) {
    exceptions.add(isIntended);
    return this;
  }

  /** Checks a state and returns the manager's decision, so that it is a {@link Decider}. */
  public Decision decide(S spec, O observed, Memory memory) {
    check(spec, observed, memory);
    return manager.decide(spec, observed, memory);
  }

  /**
   * Checks one state.
   *
   * @throws InvariantViolationException if hiding something opens a guard
   */
  public void check(S spec, O observed, Memory memory) {
    Answer full = ask(spec, observed, memory);
    record(full);
    for (Gap<O> gap : gaps(spec, observed, memory)) {
      Answer partial = ask(spec, gap.partial(), memory);
      for (Permission one : partial.permissions()) {
        if (!isRefused(one, full) || gap.hidden().contains(one.node())) {
          continue;
        }
        var opening =
            new Opening<>(
                one.guard(), one.node(), gap.hidden(), spec, observed, gap.partial(), memory);
        if (exceptions.stream().noneMatch(isIntended -> isIntended.test(opening))) {
          throw new InvariantViolationException(describe(one, gap, full, partial));
        }
      }
    }
  }

  /**
   * Returns the guards that were both open and closed in the checked states. Assert on it, because
   * the property says nothing about the other guards.
   */
  public Set<Guard> exercised() {
    Set<Guard> both = EnumSet.noneOf(Guard.class);
    seenOpen.stream().filter(seenClosed::contains).forEach(both::add);
    return both;
  }

  private Answer ask(S spec, O observed, Memory memory) {
    TopologyReport report = manager.report(spec, observed, memory);
    Decision decision = manager.decide(spec, observed, memory);
    var permissions = new HashSet<Permission>();
    for (NodeReport node : report.nodes()) {
      if ("".equals(node.details().getOrDefault(NodeReport.NEEDED, ""))) {
        permissions.add(new Permission(Guard.RESTART, node.name()));
      }
      if (node.ready()) {
        permissions.add(new Permission(Guard.NODE_READY, node.name()));
      }
    }
    if (report.ready()) {
      permissions.add(new Permission(Guard.TOPOLOGY_READY, ""));
    }
    if (isDestructive.test(decision, memory)) {
      permissions.add(new Permission(Guard.DESTRUCTIVE_DECISION, ""));
    }
    return new Answer(report, decision, permissions);
  }

  private static boolean isRefused(Permission permission, Answer answer) {
    return permission.guard() == Guard.DESTRUCTIVE_DECISION
        ? answer.decision() instanceof Decision.WaitFor
            || answer.decision() instanceof Decision.Nothing
        : !answer.permissions().contains(permission);
  }

  private void record(Answer answer) {
    answer.permissions().forEach(one -> seenOpen.add(one.guard()));
    for (Guard guard : Guard.values()) {
      List<String> subjects =
          guard == Guard.RESTART || guard == Guard.NODE_READY
              ? answer.report().nodes().stream().map(NodeReport::name).toList()
              : List.of("");
      if (subjects.stream().anyMatch(node -> isRefused(new Permission(guard, node), answer))) {
        seenClosed.add(guard);
      }
    }
  }

  /** Returns each gap of nodes and each gap of the cluster, alone and in pairs. */
  private List<Gap<O>> gaps(S spec, O observed, Memory memory) {
    var bases = new ArrayList<>(List.of(new Gap<>("", Set.<String>of(), observed)));
    clusterGaps.forEach((description, degrade) ->
        bases.add(new Gap<>(description, Set.of(), degrade.apply(observed))));
    var sources = new ArrayList<>(nodeSources);
    if (sources.size() > 1) {
      sources.add(nodeSources.stream().flatMap(List::stream).toList());
    }
    var gaps = new ArrayList<>(bases);
    for (List<String> nodes : nodeGroups(spec, memory)) {
      for (List<String> components : sources) {
        for (Gap<O> base : bases) {
          gaps.add(
              new Gap<>(
                  (base.description().isEmpty() ? "" : base.description() + ", and ")
                      + components
                      + " of "
                      + nodes
                      + " unknown",
                  Set.copyOf(nodes),
                  ObservationParts.hide(base.partial(), components, nodes::contains)));
        }
      }
    }
    gaps.removeIf(gap -> gap.partial().equals(observed));
    return gaps;
  }

  /** Returns each node, all nodes but one, and all nodes. */
  private List<List<String>> nodeGroups(S spec, Memory memory) {
    var all = new ArrayList<>(manager.endpoints(spec).stream().map(Endpoint::name).toList());
    all.addAll(manager.attendants(spec, memory));
    var groups = new ArrayList<List<String>>();
    all.forEach(node -> groups.add(List.of(node)));
    all.forEach(node -> groups.add(all.stream().filter(other -> !other.equals(node)).toList()));
    groups.add(all);
    return groups.stream().distinct().toList();
  }

  private static String describe(Permission opened, Gap<?> gap, Answer full, Answer partial) {
    return "the guard %s%s opens with %s.\nWith the full observation: %s\nWithout: %s"
        .formatted(
            opened.guard(),
            opened.node().isEmpty() ? "" : " of " + opened.node(),
            gap.description(),
            describe(opened, full),
            describe(opened, partial));
  }

  private static String describe(Permission opened, Answer answer) {
    return switch (opened.guard()) {
      case RESTART, NODE_READY ->
          answer.report().nodes().stream()
              .filter(node -> node.name().equals(opened.node()))
              .toList()
              .toString();
      case TOPOLOGY_READY -> answer.report().message();
      case DESTRUCTIVE_DECISION -> DecisionFormatter.of(answer.decision());
    };
  }
}
