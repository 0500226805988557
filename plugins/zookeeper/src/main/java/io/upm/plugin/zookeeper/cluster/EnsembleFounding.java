package io.upm.plugin.zookeeper.cluster;

import static io.upm.plugin.zookeeper.cluster.EnsembleSpec.idOf;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.engine.VolumeNote;
import io.upm.plugin.zookeeper.engine.VolumeNote.Standing;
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
record EnsembleFounding(EnsembleScene scene) {
  private static final String FOUNDED = "an ensemble is bootstrapped";

  /** Returns empty if no bootstrap is needed. */
  Optional<Decision> next() {
    EnsembleMemory known = scene.known();
    String ensemble = known.ensemble();
    return scene
        .first(note -> note.token().equals(ensemble))
        .map(this::found)
        .or(this::newcomer)
        .or(() ->
            scene
                .first(note ->
                    note.standing() == Standing.CHOSEN && !known.passed().contains(note.token()))
                .filter(one -> !known.releases(one.name()))
                .map(one -> name(one, "with the data that a user chose")))
        .or(() -> ensemble.isEmpty() ? firstOfAll() : Optional.empty());
  }

  /**
   * Ignores a restore or recover that is pending on a re-added Unit's volume. It was requested
   * while the Unit was being removed, and the ensemble has continued without it since.
   */
  private Optional<Decision> newcomer() {
    EnsembleMemory known = scene.known();
    for (ListedServer server : scene.spec().members()) {
      Optional<VolumeNote> note = scene.look().volume(server);
      if (note.isPresent() && known.releases(server.name())) {
        boolean late = note.get().standing() == Standing.CHOSEN;
        var next = known.keeping(server.name(), note.filter(_ -> late).map(VolumeNote::token));
        return Optional.of(
            new Decision.Remember(
                scene.memory().withFacts(next.facts()),
                server.name()
                    + (late
                        ? " is added, and its earlier restore or recover is ignored"
                        : " is added")));
      }
    }
    return Optional.empty();
  }

  private Optional<Decision> firstOfAll() {
    if (scene.isDivided()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "you choose the data to keep, because the units have data of different ensembles",
              "run the action recover on the unit whose data you want to keep"));
    }
    ListedServer lowest = scene.spec().members().getFirst();
    boolean any =
        scene.spec().all().stream()
            .anyMatch(server ->
                scene.look().serving(server).isPresent()
                    || scene
                        .look()
                        .volume(server)
                        .filter(note -> note.standing() == Standing.MEMBER)
                        .isPresent());
    if (any) {
      return silent(lowest, "the existing ensemble is adopted");
    }
    return Optional.of(
        silent(lowest, FOUNDED)
            .orElseGet(() ->
                scene
                    .first(note -> note.standing() == Standing.RESTORED)
                    .map(one -> name(one, "with its restored data"))
                    .orElseGet(() -> name(lowest, "because no unit has data"))));
  }

  private Decision name(ListedServer founder, String why) {
    Map<String, String> facts =
        new EnsembleMemory(scene.token(founder), -1, List.of(), List.of()).facts();
    var next = Memory.EMPTY.withEpoch(scene.memory().epoch() + 1).withFacts(facts);
    return new Decision.Remember(next, founder.name() + " bootstraps the ensemble, " + why);
  }

  /**
   * Waits for all agents first, so that no Unit sets its data aside for a bootstrap that can't
   * finish.
   */
  private Decision found(ListedServer founder) {
    return silent(founder, FOUNDED).orElseGet(() -> gather(founder));
  }

  private Decision gather(ListedServer founder) {
    return scene.spec().all().stream()
        .filter(other -> !other.equals(founder) && scene.isStranger(other))
        // An empty Unit has no history, and joins once there is a leader.
        .filter(other -> scene.look().volume(other).orElseThrow().standing() != Standing.EMPTY)
        .findFirst()
        .map(other ->
            scene.join(
                other,
                EnsembleSpec.alone(founder),
                other.name() + " replaces its data with that of " + founder.name()))
        .orElseGet(() ->
            scene.join(founder, EnsembleSpec.alone(founder), "no other unit has conflicting data"));
  }

  /**
   * Suggests scaling in only if that removes all Units that don't answer, and keeps the given one.
   */
  private Optional<Decision> silent(ListedServer kept, String before) {
    List<ListedServer> silent = scene.silent();
    if (silent.isEmpty()) {
      return Optional.empty();
    }
    boolean above = silent.stream().allMatch(server -> idOf(server) > idOf(kept));
    return Optional.of(
        Decision.WaitFor.forUser(
            "there is an answer from %s, which may have data, before %s"
                .formatted(
                    String.join(", ", silent.stream().map(ListedServer::name).toList()), before),
            "check that the Pods are running" + (above ? ", or scale in" : "")));
  }
}
