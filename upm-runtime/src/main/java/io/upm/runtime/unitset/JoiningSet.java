package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.SetRef;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.SetGroup;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a UnitSet with the one whose cluster it joins, for the admission webhook. Has no side
 * effects.
 */
public final class JoiningSet {
  private final GroupMembership own;
  private final Engine engine;

  private JoiningSet(GroupMembership own, Engine engine) {
    this.own = own;
    this.engine = engine;
  }

  /** Returns empty for a set that forms a cluster of its own. */
  public static Optional<JoiningSet> of(UnitSet set, Engine engine) {
    return GroupMembership.of(set, engine)
        .filter(member -> !member.group().name().equals(member.name()))
        .map(member -> new JoiningSet(member, engine));
  }

  /**
   * Refuses the move of a running set to another cluster. A stored spec that hasn't taken effect
   * can still be reverted.
   */
  public static Optional<Problem> changeOfCluster(UnitSet stored, UnitSet changed, Engine engine) {
    UnitSetStatus status = stored.getStatus();
    if (status == null
        || !Objects.equals(status.observedGeneration(), stored.getMetadata().getGeneration())
        || !Stream.of(ConditionTypes.VALID, ConditionTypes.READY)
            .allMatch(type -> Conditions.isTrue(status.conditions(), type))) {
      return Optional.empty();
    }
    return GroupMembership.of(stored, engine)
        .map(GroupMembership::group)
        .flatMap(running ->
            GroupMembership.of(changed, engine)
                .filter(member -> !member.group().name().equals(running.name()))
                .map(member -> member.mustStayIn(running)));
  }

  public SetRef bootstrapSet() {
    return new SetRef(own.namespace(), own.group().name());
  }

  /** Returns why this set could never join the bootstrap set's cluster. */
  public Optional<Problem> problem(UnitSet bootstrapSet, Engine bootstrapEngine) {
    String name = own.group().name();
    Optional<String> cluster =
        GroupMembership.of(bootstrapSet, bootstrapEngine).map(member -> member.group().name());
    if (!cluster.equals(Optional.of(name))) {
      return Optional.of(
          new Problem(
              "spec.env",
              name,
              "the UnitSet that bootstraps the cluster; "
                  + cluster
                      .map(other -> "%s itself joins %s".formatted(name, other))
                      .orElse("%s runs %s".formatted(name, bootstrapSet.getSpec().type()))));
    }
    String running = bootstrapSet.getSpec().version();
    String desired = own.set().getSpec().version();
    return EngineVersion.tryParse(running)
        .flatMap(from ->
            EngineVersion.tryParse(desired).filter(to -> !isCompatible(bootstrapEngine, from, to)))
        .map(_ ->
            new Problem(
                "spec.version",
                desired,
                "the version %s and the edition of UnitSet %s, whose cluster this set joins"
                    .formatted(running, name)));
  }

  /** A member may be ahead by one upgrade. A client may also be behind. */
  private boolean isCompatible(Engine server, EngineVersion running, EngineVersion desired) {
    return server.edition(running).equals(engine.edition(desired))
        && (!isMember() || server.versionObstacle(running, desired).isEmpty());
  }

  /**
   * Returns a warning about a likely mistake. A missing bootstrap set is no error, because it may
   * be applied next.
   */
  public Optional<String> warning(Optional<UnitSet> bootstrapSet) {
    String name = own.group().name();
    if (bootstrapSet.isEmpty()) {
      return Optional.of(
          "spec.env names the cluster of UnitSet %s, which doesn't exist in this namespace: the units wait for it"
              .formatted(name));
    }
    return secretOf(bootstrapSet.get())
        .filter(secret -> isMember() && !secretOf(own.set()).equals(Optional.of(secret)))
        .map(secret ->
            "spec.secret.name differs from that of UnitSet %s, whose cluster this set joins: use %s, or a password may work on some units only"
                .formatted(name, secret));
  }

  private boolean isMember() {
    return own.group().role() == SetGroup.Role.MEMBER;
  }

  private static Optional<String> secretOf(UnitSet set) {
    return Optional.ofNullable(set.getSpec().secret()).map(SecretSpec::name);
  }
}
