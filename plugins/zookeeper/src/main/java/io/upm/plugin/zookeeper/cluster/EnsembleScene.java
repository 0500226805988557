package io.upm.plugin.zookeeper.cluster;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.client.Membership;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.VolumeNote;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The input of a decision: the spec, the observation and the persisted state, with queries on them.
 * Has no side effects.
 */
record EnsembleScene(EnsembleSpec spec, EnsembleLook look, Memory memory) {
  /** The leader and its state. */
  record Lead(ListedServer server, ServingMember state) {}

  EnsembleMemory known() {
    return EnsembleMemory.of(memory);
  }

  /**
   * The leader that decisions rely on. If no ensemble is recorded, this leader's ensemble becomes
   * authoritative and other data is moved aside. In that case, every member must first have
   * reported its volume.
   */
  Optional<Lead> lead() {
    return seen().filter(_ -> !known().ensemble().isEmpty() || silent().isEmpty());
  }

  /** Whether the Units belong to different ensembles, so that only the user can choose one. */
  boolean isDivided() {
    Stream<String> noted =
        spec.all().stream()
            .flatMap(server -> look.volume(server).stream())
            .filter(note -> note.standing() == VolumeNote.Standing.MEMBER)
            .map(VolumeNote::ensemble);
    Stream<String> served =
        spec.all().stream()
            .flatMap(server -> look.serving(server).stream())
            .map(ServingMember::ensemble);
    return known().ensemble().isEmpty() && Stream.concat(noted, served).distinct().count() > 1;
  }

  /** The members whose agents have not reported the state of their volumes. */
  List<ListedServer> silent() {
    return spec.members().stream().filter(server -> look.volume(server).isEmpty()).toList();
  }

  /**
   * A deposed leader briefly still reports itself as leader, so the one with the highest zxid is
   * taken.
   */
  Optional<Lead> seen() {
    EnsembleMemory known = known();
    List<Lead> leads =
        spec.all().stream()
            .flatMap(server ->
                look
                    .serving(server)
                    .filter(ServingMember::leads)
                    .map(state -> new Lead(server, state))
                    .stream())
            .filter(lead ->
                known.ensemble().isEmpty() || known.ensemble().equals(lead.state().ensemble()))
            .filter(lead -> lead.state().members().version() >= known.version())
            .toList();
    return isDivided()
        ? Optional.empty()
        : leads.stream().max(Comparator.comparingLong(lead -> lead.state().zxid()));
  }

  /** A server's state, if it serves the authoritative ensemble. */
  Optional<ServingMember> serving(ListedServer server) {
    String ensemble = seen().map(lead -> lead.state().ensemble()).orElse(known().ensemble());
    return look.serving(server).filter(state -> state.ensemble().equals(ensemble));
  }

  /** Whether its volume is known to have no data of this ensemble. */
  boolean isStranger(ListedServer server) {
    return serving(server).isEmpty()
        && look.volume(server).filter(note -> !note.isOf(known().ensemble())).isPresent();
  }

  /** Includes Units that are being removed, because a scale-in may be stuck without a quorum. */
  Optional<ListedServer> first(Predicate<VolumeNote> volume) {
    return spec.all().stream()
        .filter(server -> look.volume(server).filter(volume).isPresent())
        .findFirst();
  }

  String token(ListedServer server) {
    return look.volume(server).orElseThrow().token();
  }

  /** Calls the join action. The volume's token makes it run once for each state of the volume. */
  Decision join(ListedServer server, Membership members, String reason) {
    return new Decision.Call(
        server.name(),
        JoinEnsemble.NAME,
        Map.of(
            "token",
            token(server),
            "ensemble",
            known().ensemble(),
            "members",
            members.text(","),
            "version",
            Long.toHexString(members.version())),
        "join-" + token(server).substring(0, 6),
        reason);
  }
}
