package io.upm.example.replicas;

import static io.upm.spi.topology.Decision.WaitFor.forUser;

import module java.base;

import io.upm.example.replicas.ReplicasSpec.Promotion;
import io.upm.plugin.kit.topology.*;
import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.*;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.TopologyDescriptor.Column;

/**
 * Manages one primary and its replicas. This class only decides: the state comes from the agents'
 * probes, and changes are actions that the agents run.
 *
 * <p>Every server starts read-only. A switchover or a forced promotion is stored as an intent
 * before any server is changed, so it continues after a restart of the runtime. There is no
 * automatic failover: an unreachable primary is replaced only when a user asks for it.
 */
final class Replicas implements TopologyManager<ReplicasSpec, Replicas.Observation> {
  static final String KIND = "ReplicaGroup";
  private static final String PREFERRED = "preferred";
  private static final Duration INTENT_TIMEOUT = Duration.ofMinutes(1);
  private static final TopologyDescriptor<ReplicasSpec> DESCRIPTOR =
      new TopologyDescriptor<>(
          KIND,
          "replicagroups",
          "rg",
          ReplicasSpec.class,
          "upm.example/replicas",
          List.of("Primary", "Standby"),
          List.of(new Column("PRIMARY", ".status.source")));

  /** The probe results of the reachable servers. */
  record Observation(Instant at, Map<String, Health> servers) {
    boolean isReachable(String name) {
      return servers.containsKey(name);
    }

    boolean isWritable(String name) {
      return isReachable(name) && servers.get(name).role().equals("primary");
    }

    String fact(String name, String fact) {
      return isReachable(name) ? servers.get(name).facts().getOrDefault(fact, "") : "";
    }

    boolean hasData(String name) {
      return fact(name, "empty").equals("false");
    }
  }

  @Override
  public TopologyDescriptor<ReplicasSpec> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public List<Problem> validate(ReplicasSpec spec) {
    return spec.names().contains(spec.primary())
        ? List.of()
        : List.of(
            new Problem(
                "spec.primary", spec.primary(), "one of " + String.join(", ", spec.names())));
  }

  @Override
  public Observation observe(ReplicasSpec spec, Nodes nodes) {
    var servers = new TreeMap<String, Health>();
    nodes
        .all()
        .forEach(node ->
            node.health()
                .filter(Health::alive)
                .ifPresent(health -> servers.put(node.name(), health)));
    return new Observation(nodes.now(), servers);
  }

  @Override
  public Decision decide(ReplicasSpec spec, Observation observed, Memory memory) {
    if (memory.source().filter(spec.names()::contains).isEmpty()) {
      return chooseFirstPrimary(spec, observed, memory);
    }
    String source = memory.source().get();
    return memory
        .intent()
        .map(intent -> continueIntent(spec, observed, memory, intent))
        .or(() -> startRequestedChange(spec, observed, memory, source))
        .orElseGet(() -> maintainReplication(spec, observed, memory, source));
  }

  /** No primary is recorded, because the group is new or its object was recreated. */
  private static Decision chooseFirstPrimary(
      ReplicasSpec spec, Observation observed, Memory memory) {
    Optional<String> primary = spec.names().stream().filter(observed::isWritable).findFirst();
    if (primary.isPresent()) {
      Memory next =
          memory
              .withEpoch(memory.epoch() + 1)
              .withSource(primary.get())
              .withoutIntent()
              .with(PREFERRED, spec.primary());
      return new Decision.Remember(next, primary.get() + " is the primary");
    }
    if (!spec.names().stream().allMatch(observed::isReachable)) {
      return forUser("all servers are reachable", "check the units that are not ready");
    }
    List<String> withData = spec.names().stream().filter(observed::hasData).toList();
    Optional<String> chosen = spec.promotion().map(Promotion::to).filter(spec.names()::contains);
    if (withData.size() > 1 && chosen.isEmpty()) {
      return forUser(
          "a user chooses which server's data to keep",
          "upm promote NAME --to UNIT --accept-data-loss");
    }
    return promote(
        observed,
        chosen.orElse(withData.isEmpty() ? spec.primary() : withData.getFirst()),
        "there is no primary yet");
  }

  /**
   * Starts a requested switchover or promotion. The intent is stored first, with a new epoch, and
   * {@link #continueIntent} carries it out.
   */
  private static Optional<Decision> startRequestedChange(
      ReplicasSpec spec, Observation observed, Memory memory, String source) {
    Optional<Promotion> forced =
        spec.promotion().filter(one -> one.epoch() == memory.epoch() && !one.to().equals(source));
    if (forced.isPresent()) {
      // A writable source can hand over without loss, so it does, even if data loss was accepted.
      return Optional.of(
          observed.isWritable(source)
              ? storeIntent("switchover", forced.get().to(), spec, observed, memory)
              : forced.get().acceptDataLoss()
                  ? storeIntent("promotion", forced.get().to(), spec, observed, memory)
                  : forUser(
                      source + " is writable, or data loss is accepted",
                      "run upm promote again, with --accept-data-loss"));
    }
    boolean requested =
        !spec.primary().equals(source) && !spec.primary().equals(memory.facts().get(PREFERRED));
    return requested
            && observed.isWritable(source)
            && observed.fact(spec.primary(), "linked").equals("true")
        ? Optional.of(storeIntent("switchover", spec.primary(), spec, observed, memory))
        : Optional.empty();
  }

  private static Decision storeIntent(
      String kind, String target, ReplicasSpec spec, Observation observed, Memory memory) {
    Map<String, String> notes =
        kind.equals("promotion")
            ? Map.of(
                Intent.LOSS,
                ("writes that %s had not received".formatted(target)).formatted(target))
            : Map.of();
    var intent =
        new Intent(
            kind,
            target,
            memory.epoch() + 1,
            observed.at(),
            observed.at().plus(INTENT_TIMEOUT),
            notes);
    return new Decision.Remember(
        memory.withIntent(intent).with(PREFERRED, spec.primary()),
        ("%s will become the primary".formatted(target)).formatted(target));
  }

  /**
   * Chooses the next step from the intent and the current observation alone, so it can resume after
   * a restart of the runtime.
   */
  private static Decision continueIntent(
      ReplicasSpec spec, Observation observed, Memory memory, Intent intent) {
    String source = memory.source().orElseThrow();
    String target = intent.target();
    if (observed.isWritable(target)) {
      return new Decision.Remember(
          memory.withSource(target).withoutIntent(), target + " is the primary");
    }
    if (observed.isWritable(source)) {
      // Only a writable source proves that the target has not taken over, so only now may the
      // intent expire.
      return observed.at().isAfter(intent.deadline())
          ? new Decision.Remember(
              memory.withoutIntent().without(PREFERRED),
              ("%s didn't take over in time, so %s stays the primary".formatted(target, source))
                  .formatted(target, source))
          : new Decision.Call(
              source,
              "hand-over",
              Map.of("host", spec.host(target)),
              "hand-over",
              target + " will become the primary");
    }
    if (observed.isReachable(target)
        && (intent.kind().equals("promotion") || hasRestarted(observed, source))) {
      return promote(
          observed, intent.kind().equals("promotion") ? target : source, "no server is writable");
    }
    return forUser(
        ("%s or %s is writable".formatted(target, source)).formatted(target, source),
        "bring these servers back");
  }

  /**
   * Keeps the source as the primary and the other servers as its replicas. A restarted source is
   * promoted again, unless it has lost its data.
   */
  private static Decision maintainReplication(
      ReplicasSpec spec, Observation observed, Memory memory, String source) {
    if (!observed.isReachable(source)) {
      return forUser(
          source + " is reachable",
          "bring it back, or upm promote NAME --to UNIT --accept-data-loss");
    }
    if (!observed.isWritable(source)) {
      Optional<String> successor =
          spec.names().stream()
              .filter(name -> spec.host(name).equals(observed.fact(source, "follows")))
              .findFirst();
      if (successor.isPresent()) {
        return observed.isWritable(successor.get())
            ? new Decision.Remember(
                memory.withSource(successor.get()), source + " has handed over to a replica")
            : forUser(
                successor.get() + " is writable. It has taken over from " + source,
                "bring it back");
      }
      if (!observed.hasData(source) && spec.names().stream().anyMatch(observed::hasData)) {
        return forUser(
            source + " has its data again",
            "the primary restarted empty, so promote a replica that has data: upm"
                + " promote NAME --to UNIT --accept-data-loss");
      }
      return promote(observed, source, "the primary has restarted");
    }
    for (String name : spec.names()) {
      if (!name.equals(source)
          && observed.isReachable(name)
          && !observed.fact(name, "follows").equals(spec.host(source))) {
        return call(
            observed,
            name,
            "follow",
            Map.of("host", spec.host(source)),
            source + " is the primary");
      }
    }
    if (spec.primary().equals(memory.facts().get(PREFERRED))) {
      return new Decision.Nothing();
    }
    return spec.primary().equals(source)
        ? new Decision.Remember(
            memory.with(PREFERRED, source), source + " is the preferred primary")
        : forUser("the preferred primary " + spec.primary() + " is replicating", "check that unit");
  }

  private static boolean hasRestarted(Observation observed, String name) {
    return observed.isReachable(name) && observed.fact(name, "follows").isEmpty();
  }

  private static Decision promote(Observation observed, String name, String reason) {
    return call(observed, name, "promote", Map.of(), reason);
  }

  /**
   * A call runs once for each epoch and purpose. The purpose includes the run id, because a
   * restarted server needs the call again.
   */
  private static Decision call(
      Observation observed,
      String name,
      String action,
      Map<String, String> parameters,
      String reason) {
    return new Decision.Call(
        name, action, parameters, action + "-" + observed.fact(name, "run"), reason);
  }

  /** Does nothing, because all changes are calls to the agents. */
  @Override
  public void act(Step step, ReplicasSpec spec, Nodes nodes) {}

  @Override
  public TopologyReport report(ReplicasSpec spec, Observation observed, Memory memory) {
    String source = memory.source().orElse("");
    List<NodeReport> nodes =
        spec.names().stream().map(name -> node(name, source, observed)).toList();
    String problems =
        nodes.stream()
            .filter(node -> !node.ready())
            .map(node -> node.name() + ": " + node.problem())
            .collect(Collectors.joining("; "));
    return new TopologyReport(
        nodes, problems.isEmpty(), problems.isEmpty() ? "all replicas follow " + source : problems);
  }

  private static NodeReport node(String name, String source, Observation observed) {
    Health health = observed.servers().get(name);
    if (health == null) {
      return NodeReports.absent(name, false, "it is unreachable");
    }
    boolean primary = observed.isWritable(name);
    String problem =
        primary == name.equals(source)
            ? health.reason()
            : primary ? "it is writable, but the primary is " + source : "it is not writable yet";
    // A server gets writes only if it is both writable and the recorded primary.
    Optional<Route> route =
        !problem.isEmpty()
            ? Optional.empty()
            : Optional.of(primary ? Route.READWRITE : Route.READONLY);
    return new NodeReport(
        name,
        primary ? "Primary" : "Standby",
        problem.isEmpty(),
        problem,
        OptionalLong.of(Long.parseLong(health.gauges().getOrDefault("lag", "0"))),
        health.gauges().getOrDefault("offset", ""),
        route,
        Map.of());
  }

  @Override
  public Optional<ReplicasSpec> specFor(SetView set, Optional<ReplicasSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /**
   * The current primary becomes the preferred one, so there is no automatic failback. If it is
   * about to be restarted, another member is preferred.
   */
  @Override
  public Optional<ReplicasSpec> specFor(
      SetView set, Optional<ReplicasSpec> current, Memory memory) {
    if (!set.mode().equals(ReplicasPlugin.MODE) || set.units().isEmpty()) {
      return Optional.empty();
    }
    List<ListedServer> members = ListedServer.of(set);
    List<String> names = members.stream().map(ListedServer::name).toList();
    Optional<String> requested =
        current
            .map(ReplicasSpec::primary)
            .filter(name -> !name.equals(memory.facts().get(PREFERRED)));
    String primary =
        requested
            .or(() -> memory.intent().map(Intent::target))
            .or(memory::source)
            .or(() -> current.map(ReplicasSpec::primary))
            .filter(names::contains)
            .orElse(names.getFirst());
    Optional<String> successor =
        set.restarting().filter(primary::equals).flatMap(name -> other(names, name));
    return Optional.of(
        new ReplicasSpec(
            members,
            successor.orElse(primary),
            current.flatMap(ReplicasSpec::promotion),
            set.serviceType()));
  }

  @Override
  public Optional<String> successor(ReplicasSpec spec, String node) {
    return other(spec.names(), node);
  }

  private static Optional<String> other(List<String> names, String name) {
    return names.stream().filter(one -> !one.equals(name)).findFirst();
  }
}
