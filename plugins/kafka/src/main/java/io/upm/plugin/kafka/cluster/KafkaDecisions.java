package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kafka.client.NodeAnswer;
import io.upm.plugin.kafka.engine.NodePlace;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides the next step for a Kafka cluster. Has no side effects.
 *
 * <p>The cluster id is settled first. Then it collects the pending voter changes, joins of empty
 * nodes, restarts for a new placement, partition reassignments and removals. A step that can run
 * now comes before any wait. {@code metadata.version} is raised last, because that can't be undone.
 */
record KafkaDecisions(KafkaScene scene) {
  private static final String UPGRADABLE = "upgradable";

  Decision next() {
    return change().or(this::upgrade).orElseGet(Decision.Nothing::new);
  }

  /** Returns empty when the nodes and partitions match the spec. */
  Optional<Decision> change() {
    var admission = new NodeAdmission(scene);
    return admission
        .identity()
        .or(this::returned)
        .or(this::source)
        .or(() -> {
          List<Decision> due =
              Stream.of(
                      new VoterChanges(scene).next().stream(),
                      admission.joins(),
                      scene.spec().all().stream().filter(scene::isMisplaced).map(this::restart),
                      scene
                          .brokers()
                          .flatMap(state -> new PartitionMoves(scene, state).next())
                          .stream(),
                      scene.spec().leaving().stream()
                          .filter(scene::holdsNothing)
                          .flatMap(member -> release(member).stream()),
                      unseen().stream())
                  .flatMap(decisions -> decisions)
                  .toList();
          return due.stream().min(Comparator.comparing(KafkaDecisions::rank));
        });
  }

  /**
   * Orders actions first, then waits for the user, then waits that end by themselves, which must
   * not hide the others.
   */
  private static int rank(Decision decision) {
    return decision instanceof Decision.WaitFor wait ? (wait.deadline().isEmpty() ? 1 : 2) : 0;
  }

  /** A Unit that is added again may get partitions again, so its release is revoked. */
  private Optional<Decision> returned() {
    Set<String> released = KafkaScene.RELEASED.in(scene.memory());
    return scene.spec().members().stream()
        .map(KafkaMember::name)
        .filter(released::remove)
        .findFirst()
        .map(name ->
            new Decision.Remember(
                KafkaScene.RELEASED.into(scene.memory(), released), name + " is added again"));
  }

  /**
   * Selects the node on which declared topics and users are applied. The first Unit is the last
   * that a scale-in removes.
   */
  private Optional<Decision> source() {
    return scene.spec().members().stream()
        .filter(scene::isReady)
        .map(KafkaMember::name)
        .findFirst()
        .filter(name -> !scene.memory().source().equals(Optional.of(name)))
        .map(name ->
            new Decision.Remember(
                scene.memory().withSource(name), name + " is the first ready unit"));
  }

  private Decision restart(KafkaMember member) {
    String why = scene.needed(member);
    if (why.isEmpty() && scene.serves(member) && !scene.holdsNothing(member)) {
      why =
          scene.spec().members().stream()
              .filter(other -> !other.equals(member) && !scene.isReady(other))
              .findFirst()
              .map(other -> other.name() + " isn't ready")
              .orElse("");
    }
    return why.isEmpty()
        ? new NodeAdmission(scene)
            .place(
                member,
                scene.holdsNothing(member) && scene.spec().leaving().contains(member)
                    ? "it has no partitions and no vote, so it stops"
                    : "its address or zone has changed")
        : Decision.WaitFor.forUser(
            "%s can be restarted to apply its new address or zone%s"
                .formatted(
                    member.name(),
                    announcesOldAddress(member)
                        ? "; it announces an old address, so clients outside Kubernetes may not reach it"
                        : ""),
            why);
  }

  private boolean announcesOldAddress(KafkaMember member) {
    return scene
        .note(member)
        .filter(note -> !note.place().equals(NodePlace.RETIRED))
        .map(note -> NodePlace.parse(note.place()))
        .filter(old -> member.outside().isPresent() && !old.hasAddressOf(member.place()))
        .isPresent();
  }

  /**
   * Releases a Unit only after it has stopped, so that no new topic can have its only replica
   * there.
   */
  private Optional<Decision> release(KafkaMember member) {
    Set<String> released = KafkaScene.RELEASED.in(scene.memory());
    if (!released.add(member.name()) || scene.isMisplaced(member)) {
      return Optional.empty();
    }
    int id = scene.spec().id(member);
    if (scene.serves(member)) {
      return Optional.of(
          new Decision.WaitFor(
              member.name() + " has stopped",
              scene.look().now().plus(PartitionMoves.SOON),
              "no action is needed"));
    }
    return Optional.of(
        scene
            .brokers()
            .filter(state -> state.registered().contains(id))
            .<Decision>map(state ->
                new Decision.Perform(
                    new Step(
                        KafkaSteps.UNREGISTER,
                        state.via(),
                        Map.of("id", String.valueOf(id)),
                        member.name() + " has left the cluster")))
            .orElseGet(() ->
                new Decision.Remember(
                    KafkaScene.RELEASED.into(scene.memory(), released),
                    member.name() + " has no partitions and no vote, so it can be removed")));
  }

  private Optional<Decision> unseen() {
    return scene.isSeen()
        ? Optional.empty()
        : Optional.of(
            Decision.WaitFor.forUser(
                "a node that is connected to the active controller answers",
                "check the units that are not ready; a majority of the controllers must run"
                    + " with their data"));
  }

  /**
   * Raises {@code metadata.version} after the hold time. Until then, the previous Kafka version can
   * still read the metadata.
   */
  private Optional<Decision> upgrade() {
    List<NodeAnswer> answers =
        scene.spec().members().stream()
            .filter(scene::isReady)
            .flatMap(member -> scene.answer(member).stream())
            .toList();
    int level = answers.stream().mapToInt(NodeAnswer::supported).min().orElse(0);
    boolean due =
        scene.spec().hasBrokers()
            && answers.size() == scene.spec().members().size()
            && answers.stream().allMatch(answer -> answer.finalized() < level);
    Optional<String> since = scene.memory().fact(UPGRADABLE);
    Optional<String> refusal = scene.brokers().flatMap(BrokersState::upgradeRefusal);
    if (!due || refusal.isPresent()) {
      return since
          .<Decision>map(_ ->
              new Decision.Remember(
                  scene.memory().without(UPGRADABLE), "no metadata.version upgrade is pending"))
          .or(() ->
              refusal
                  .filter(_ -> due)
                  .map(why ->
                      Decision.WaitFor.forUser(
                          "metadata.version can be raised. " + why,
                          "upgrade the controllers too. Kafka remembers the version of a controller"
                              + " that was scaled in: scale out to include it once, then scale in again")));
    }
    if (since.isEmpty()) {
      return Optional.of(
          new Decision.Remember(
              scene.memory().with(UPGRADABLE, scene.look().now().toString()),
              "all nodes support a newer metadata.version"));
    }
    Instant until = Instant.parse(since.get()).plusSeconds(scene.spec().upgradeHoldSeconds());
    return Optional.of(
        scene.look().now().isBefore(until)
            ? new Decision.WaitFor(
                "the hold time for the new version has passed. Then metadata.version is"
                    + " raised, and a downgrade is no longer possible",
                until,
                "set spec.upgradeHoldSeconds to change the hold time")
            : new Decision.Perform(
                new Step(
                    KafkaSteps.UPGRADE,
                    scene.brokers().orElseThrow().via(),
                    Map.of("level", String.valueOf(level)),
                    "all brokers run the new version")));
  }
}
