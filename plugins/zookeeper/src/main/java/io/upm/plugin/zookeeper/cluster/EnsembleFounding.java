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
 * An ensemble is founded when there has never been one, or by a user's word. Its name is remembered
 * first, then all other units leave their history, and only then does the founder start. Pure.
 */
record EnsembleFounding(EnsembleScene scene) {
  private static final String FOUNDED = "an ensemble is founded";

  /** Empty when none is to be founded. */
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
                .map(one -> name(one, "with the data that a user has chosen")))
        .or(() -> ensemble.isEmpty() ? firstOfAll() : Optional.empty());
  }

  /**
   * A user's word that a unit brings along was given when it was about to go, however long ago. The
   * ensemble has gone on without it since.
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
                        ? " is added, and its restore or recover from before is passed over"
                        : " is added")));
      }
    }
    return Optional.empty();
  }

  private Optional<Decision> firstOfAll() {
    if (scene.isDivided()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "you choose the data to keep, as units have data of different ensembles",
              "run the action recover on the unit whose data count"));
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
      return silent(lowest, "one that is there is taken over");
    }
    return Optional.of(
        silent(lowest, FOUNDED)
            .orElseGet(() ->
                scene
                    .first(note -> note.standing() == Standing.RESTORED)
                    .map(one -> name(one, "with the data that it was given"))
                    .orElseGet(() -> name(lowest, "as no unit has data"))));
  }

  private Decision name(ListedServer founder, String why) {
    Map<String, String> facts =
        new EnsembleMemory(scene.token(founder), -1, List.of(), List.of()).facts();
    var next = Memory.EMPTY.withEpoch(scene.memory().epoch() + 1).withFacts(facts);
    return new Decision.Remember(next, founder.name() + " founds the ensemble, " + why);
  }

  /** Nobody leaves its history for a founding that can't go on. */
  private Decision found(ListedServer founder) {
    return silent(founder, FOUNDED).orElseGet(() -> gather(founder));
  }

  private Decision gather(ListedServer founder) {
    return scene.spec().all().stream()
        .filter(other -> !other.equals(founder) && scene.isStranger(other))
        // An empty one has no history, and joins when there is a leader.
        .filter(other -> scene.look().volume(other).orElseThrow().standing() != Standing.EMPTY)
        .findFirst()
        .map(other ->
            scene.join(
                other,
                EnsembleSpec.alone(founder),
                other.name() + " leaves its history for that of " + founder.name()))
        .orElseGet(() ->
            scene.join(founder, EnsembleSpec.alone(founder), "no other unit has another history"));
  }

  /** Fewer units help only if that takes all the silent ones away, and not the one to keep. */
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
            "see to it that the Pods run" + (above ? ", or have fewer units" : "")));
  }
}
