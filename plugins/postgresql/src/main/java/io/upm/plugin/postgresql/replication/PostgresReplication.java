package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.NodeReports;
import io.upm.plugin.kit.topology.SourceWish;
import io.upm.plugin.kit.topology.SpecProblems;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Failover;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Service;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Users;
import io.upm.spi.Problem;
import io.upm.spi.engine.Account;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyCondition;
import io.upm.spi.topology.TopologyDescriptor;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Manages one primary and its standbys with streaming replication. */
public final class PostgresReplication
    implements TopologyManager<PostgresReplicationSpec, PostgresObservation> {

  private static final int MAX_USER_NAME_LENGTH = 63;

  @Override
  public TopologyDescriptor<PostgresReplicationSpec> descriptor() {
    return new TopologyDescriptor<>(
        PostgresEngine.REPLICATION_KIND,
        "postgresreplications",
        "pr",
        PostgresReplicationSpec.class,
        "compose-operator/postgres-replication",
        List.of(PostgresReport.PRIMARY, PostgresReport.STANDBY, NodeReports.NO_ROLE),
        List.of(
            new TopologyDescriptor.Column("MODE", ".spec.mode"),
            new TopologyDescriptor.Column("PRIMARY", ".status.source")));
  }

  @Override
  public List<Problem> validate(PostgresReplicationSpec spec) {
    var problems = new SpecProblems();
    problems.require(
        PostgresEngine.isReplicated(spec.mode()),
        "spec.mode",
        spec.mode(),
        "rpl_async or rpl_sync");
    problems.servers(
        spec.members(),
        index -> index == 0 ? "spec.primary" : "spec.standby[%d]".formatted(index - 1));
    String user = spec.secret().replication();
    problems.require(
        user.length() <= MAX_USER_NAME_LENGTH && user.chars().noneMatch(Character::isISOControl),
        "spec.secret.replication",
        user,
        "a user name of at most 63 characters");
    problems.serviceType(spec.service().type());
    return problems.list();
  }

  @Override
  public PostgresObservation observe(PostgresReplicationSpec spec, Nodes nodes) {
    return PostgresReader.observe(nodes, spec.primary().name());
  }

  @Override
  public Decision decide(
      PostgresReplicationSpec spec, PostgresObservation observed, Memory memory) {
    return new PostgresDecide(new PostgresSituation(spec, observed, memory)).decide();
  }

  @Override
  public void act(Step step, PostgresReplicationSpec spec, Nodes nodes) {
    new PostgresAct(step, spec, nodes).run();
  }

  @Override
  public TopologyReport report(
      PostgresReplicationSpec spec, PostgresObservation observed, Memory memory) {
    return new PostgresReport(new PostgresSituation(spec, observed, memory)).report();
  }

  @Override
  public List<TopologyCondition> conditions(
      PostgresReplicationSpec spec, PostgresObservation observed) {
    var situation = new PostgresSituation(spec, observed, Memory.EMPTY);
    return Stream.of(
            new LogicalSlotGuard(situation).warning(),
            new UnreplicatedDataGuard(situation).warning())
        .flatMap(Optional::stream)
        .reduce((first, second) ->
            new TopologyCondition(
                first.type(), true, first.reason(), first.message() + " " + second.message()))
        .stream()
        .toList();
  }

  @Override
  public Optional<String> replacementObstacle(
      PostgresReplicationSpec spec,
      PostgresObservation observed,
      Memory memory,
      String node,
      Nodes nodes) {
    return new LogicalSlotGuard(new PostgresSituation(spec, observed, memory))
        .replacementObstacle(node);
  }

  @Override
  public Optional<PostgresReplicationSpec> specFor(
      SetView set, Optional<PostgresReplicationSpec> current) {
    return specFor(set, current, Memory.EMPTY);
  }

  /**
   * After a failover the new primary becomes the set's preferred one, so there is no automatic
   * failback.
   */
  @Override
  public Optional<PostgresReplicationSpec> specFor(
      SetView set, Optional<PostgresReplicationSpec> current, Memory memory) {
    if (!PostgresEngine.isReplicated(set.mode()) || set.units().isEmpty()) {
      return Optional.empty();
    }
    List<Standby> members = current.map(PostgresReplicationSpec::members).orElse(List.of());
    Predicate<String> isolated =
        name ->
            members.stream().anyMatch(member -> member.isolated() && member.name().equals(name));
    // The preference doesn't change during an operation, because each change of the spec restarts
    // the observation.
    Optional<String> chosen =
        current
            .map(spec -> spec.primary().name())
            .map(preferred ->
                new SourceWish(memory)
                    .standing(preferred)
                    .filter(_ -> memory.intent().isEmpty())
                    .orElse(preferred));
    Endpoint primary =
        SourceWish.preferred(
            set,
            chosen,
            name ->
                members.stream()
                    .filter(Standby::belongs)
                    .map(Standby::name)
                    .filter(other -> !other.equals(name))
                    .findFirst());
    Set<String> withoutSlotCopy = LogicalSlotGuard.STANDBYS_WITHOUT_COPY.in(memory);
    return Optional.of(
        new PostgresReplicationSpec(
            set.mode(),
            new Users(
                set.secret(),
                user(set, PostgresEngine.ADMIN),
                user(set, PostgresEngine.REPLICATION)),
            AesKeyRef.of(set),
            new ListedServer(primary.name(), primary.host(), primary.port()),
            set.units().stream()
                .filter(unit -> !unit.equals(primary))
                // The first standby is the successor in a rolling update.
                .sorted(Comparator.comparing(unit -> withoutSlotCopy.contains(unit.name())))
                .map(unit ->
                    new Standby(unit.name(), unit.host(), unit.port(), isolated.test(unit.name())))
                .toList(),
            new Service(
                set.serviceType(),
                current
                    .map(spec -> spec.service().maxLagSeconds())
                    .orElse(Service.DEFAULT_MAX_LAG_SECONDS)),
            current.map(PostgresReplicationSpec::failover).orElse(Failover.DEFAULT),
            current.flatMap(PostgresReplicationSpec::promotion)));
  }

  @Override
  public Optional<String> successor(PostgresReplicationSpec spec, String node) {
    return SourceWish.successor(spec.members(), node);
  }

  private static String user(SetView set, Account account) {
    return set.users().getOrDefault(account.purpose(), account.defaultUser());
  }

  /** Proxies hold their clients from this step until they see a writable primary. */
  @Override
  public boolean isSwitchingOver(Decision next, Memory memory) {
    return next instanceof Decision.Perform(Step step)
        && step.kind().equals(PostgresSteps.SHUT_DOWN);
  }

  /**
   * Detaching is always safe, and a promotion rechecks the run id, the epoch and the role. The
   * proof between the two needs readings with the new epoch, so it can't use an earlier
   * observation.
   */
  @Override
  public boolean reusesObservationAfter(Decision.Remember remembered, Memory before) {
    return remembered
        .memory()
        .intent()
        .filter(intent ->
            intent.kind().equals(PostgresFailover.FAILOVER)
                || intent.notes().containsKey(PostgresPromotion.CHOSEN_RUN_ID))
        .isPresent();
  }
}
