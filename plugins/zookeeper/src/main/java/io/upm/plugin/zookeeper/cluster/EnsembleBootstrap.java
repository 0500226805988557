package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bootstraps an ensemble if there has never been one, or after a user's restore or recover action.
 * The ensemble's id is recorded first. Then all other Units set their data aside, and only then
 * does the seed Unit start. Has no side effects.
 */
record EnsembleBootstrap(EnsembleSituation situation) {
  private static final String BOOTSTRAPPED = "an ensemble is bootstrapped";

  /** Returns empty if no bootstrap is needed. */
  Optional<Decision> next() {
    EnsembleMemory recorded = situation.recorded();
    String ensemble = recorded.ensemble();
    return situation
        .firstWithVolume(volume -> volume.token().equals(ensemble))
        .map(this::bootstrap)
        .or(this::admitReaddedUnit)
        .or(() ->
            situation
                .firstWithVolume(volume ->
                    volume.status() == Status.CHOSEN
                        && !recorded.ignoredTokens().contains(volume.token()))
                .filter(one -> !recorded.isReleased(one.name()))
                .map(one -> selectSeed(one, "with the data that a user chose")))
        .or(() -> ensemble.isEmpty() ? firstBootstrap() : Optional.empty());
  }

  /**
   * Ignores a restore or recover that is pending on a re-added Unit's volume. It was requested
   * while the Unit was being removed, and the ensemble has continued without it since.
   */
  private Optional<Decision> admitReaddedUnit() {
    EnsembleMemory recorded = situation.recorded();
    for (ListedServer server : situation.spec().members()) {
      Optional<ZookeeperVolumeState> volume = situation.observation().volume(server);
      if (volume.isPresent() && recorded.isReleased(server.name())) {
        boolean staleChoice = volume.get().status() == Status.CHOSEN;
        var next =
            recorded.withKept(
                server.name(), volume.filter(_ -> staleChoice).map(ZookeeperVolumeState::token));
        return Optional.of(
            new Decision.Remember(
                situation.memory().withFacts(next.facts()),
                server.name()
                    + (staleChoice
                        ? " is added, and its earlier restore or recover is ignored"
                        : " is added")));
      }
    }
    return Optional.empty();
  }

  private Optional<Decision> firstBootstrap() {
    if (situation.hasConflictingEnsembles()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "you choose the data to keep, because the units have data of different ensembles",
              "run the action recover on the unit whose data you want to keep"));
    }
    ListedServer lowest = situation.spec().members().getFirst();
    boolean ensembleExists =
        situation.spec().all().stream()
            .anyMatch(server ->
                situation.observation().serving(server).isPresent()
                    || situation
                        .observation()
                        .volume(server)
                        .filter(volume -> volume.status() == Status.MEMBER)
                        .isPresent());
    if (ensembleExists) {
      return awaitAgents(lowest, "the existing ensemble is adopted");
    }
    return Optional.of(
        awaitAgents(lowest, BOOTSTRAPPED)
            .orElseGet(() ->
                situation
                    .firstWithVolume(volume -> volume.status() == Status.RESTORED)
                    .map(one -> selectSeed(one, "with its restored data"))
                    .orElseGet(() -> selectSeed(lowest, "because no unit has data"))));
  }

  private Decision selectSeed(ListedServer seed, String reason) {
    Map<String, String> facts =
        new EnsembleMemory(situation.token(seed), -1, List.of(), List.of()).facts();
    var next = Memory.EMPTY.withEpoch(situation.memory().epoch() + 1).withFacts(facts);
    return new Decision.Remember(next, seed.name() + " bootstraps the ensemble, " + reason);
  }

  /**
   * Waits for all agents first, so that no Unit sets its data aside for a bootstrap that can't
   * finish.
   */
  private Decision bootstrap(ListedServer seed) {
    return awaitAgents(seed, BOOTSTRAPPED).orElseGet(() -> joinOthersThenSeed(seed));
  }

  private Decision joinOthersThenSeed(ListedServer seed) {
    return situation.spec().all().stream()
        .filter(other -> !other.equals(seed) && situation.lacksEnsembleData(other))
        // An empty Unit has no history, and joins once there is a leader.
        .filter(
            other -> situation.observation().volume(other).orElseThrow().status() != Status.EMPTY)
        .findFirst()
        .map(other ->
            situation.join(
                other,
                EnsembleSpec.singleMembership(seed),
                other.name() + " replaces its data with that of " + seed.name()))
        .orElseGet(() ->
            situation.join(
                seed, EnsembleSpec.singleMembership(seed), "no other unit has conflicting data"));
  }

  /**
   * Suggests scaling in only if that removes all Units that don't answer, and keeps the given one.
   */
  private Optional<Decision> awaitAgents(ListedServer kept, String before) {
    List<ListedServer> unreported = situation.unreportedMembers();
    if (unreported.isEmpty()) {
      return Optional.empty();
    }
    boolean above = unreported.stream().allMatch(server -> idOf(server) > idOf(kept));
    return Optional.of(
        Decision.WaitFor.forUser(
            "there is an answer from %s, which may have data, before %s"
                .formatted(
                    String.join(", ", unreported.stream().map(ListedServer::name).toList()),
                    before),
            "check that the Pods are running" + (above ? ", or scale in" : "")));
  }
}
