package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.AdmitNode;
import io.upm.plugin.elasticsearch.engine.NodeProbe;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which cluster the units belong to, and admits empty volumes. Pure.
 *
 * <p>Only one volume ever gets {@code cluster.initial_master_nodes}, and only if every unit is
 * known to be empty and no cluster is remembered. The other units are admitted without that
 * setting, so they can join a cluster but never form one.
 */
record ClusterBootstrap(ElasticsearchSituation situation) {
  private static final String FOUNDER = "founder";

  Optional<Decision> next() {
    return rememberJoins().or(this::followNewCluster).or(this::identify).or(this::admit);
  }

  /** Only the agents know the UnitSet's environment. */
  private Optional<Decision> rememberJoins() {
    Memory memory = situation.memory();
    List<String> names =
        situation.units().stream()
            .flatMap(unit -> Stream.ofNullable(situation.facts(unit).get(NodeProbe.CLUSTER_NAME)))
            .distinct()
            .toList();
    if (names.size() != 1
        || names
            .getFirst()
            .equals(memory.fact(ElasticsearchSituation.JOINS).orElse(situation.spec().unitSet()))) {
      return Optional.empty();
    }
    String name = names.getFirst();
    return Optional.of(
        new Decision.Remember(
            name.equals(situation.spec().unitSet())
                ? memory.without(ElasticsearchSituation.JOINS)
                : memory.with(ElasticsearchSituation.JOINS, name),
            "The units belong to the cluster of UnitSet %s.".formatted(name)));
  }

  /** A joined set whose volumes have all been replaced has nothing left of its previous cluster. */
  private Optional<Decision> followNewCluster() {
    Optional<String> joined = situation.detailOfMasterSet(ElasticsearchSituation.CLUSTER);
    return joined
        .filter(_ ->
            situation.units().stream()
                .allMatch(
                    unit -> situation.isForeign(unit) && situation.clusterOf(unit).equals(joined)))
        .map(uuid ->
            new Decision.Remember(
                situation.memory().with(ElasticsearchSituation.CLUSTER, uuid),
                "All volumes belong to cluster %s now.".formatted(uuid)));
  }

  private Optional<Decision> identify() {
    Memory memory = situation.memory();
    if (memory.fact(ElasticsearchSituation.CLUSTER).isPresent()) {
      return Optional.empty();
    }
    Optional<String> abandoned = memory.fact(ElasticsearchSituation.RECOVERED_FROM);
    List<String> found =
        situation.units().stream()
            .map(situation::clusterOf)
            .filter(uuid -> !uuid.equals(abandoned))
            .flatMap(Optional::stream)
            .distinct()
            .toList();
    if (found.size() > 1) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "the volumes belong to one cluster, but they have the UUIDs "
                  + String.join(" and ", found),
              "Give each unit its own volume back"));
    }
    if (found.size() == 1) {
      return Optional.of(
          new Decision.Remember(
              memory.with(ElasticsearchSituation.CLUSTER, found.getFirst()).without(FOUNDER),
              "The cluster's UUID is %s.".formatted(found.getFirst())));
    }
    return abandoned.isPresent() || memory.fact(ElasticsearchSituation.JOINS).isPresent()
        ? Optional.empty()
        : chooseFounder();
  }

  private Optional<Decision> chooseFounder() {
    if (situation.staying().stream().anyMatch(this::isFounder)) {
      return Optional.empty();
    }
    Optional<String> unknown =
        situation.units().stream().filter(unit -> !situation.hasEmptyVolume(unit)).findFirst();
    if (unknown.isPresent()) {
      return unknown.map(unit ->
          Decision.WaitFor.forUser(
              "%s reports whether its volume has data".formatted(unit),
              "Check that its Pod starts"));
    }
    String first = situation.staying().getFirst();
    return Optional.of(
        new Decision.Remember(
            situation.memory().with(FOUNDER, situation.volume(first).orElseThrow().id()),
            "All volumes are empty, so %s bootstraps the cluster.".formatted(first)));
  }

  private boolean isFounder(String unit) {
    return situation
        .volume(unit)
        .map(VolumeState::id)
        .filter(id -> situation.memory().fact(FOUNDER).equals(Optional.of(id)))
        .isPresent();
  }

  private Optional<Decision> admit() {
    if (hasLostAllVolumes()) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "a master-eligible unit has its data again: all volumes are empty, and no second cluster is bootstrapped",
              "Restore the volumes, or restore a backup into a new UnitSet. To start an empty cluster instead, which the volumes of other UnitSets can't join: kubectl delete elasticsearchcluster "
                  + situation.spec().unitSet()));
    }
    return situation.spec().members().stream()
        .flatMap(member -> admit(member).stream())
        .findFirst();
  }

  private boolean hasLostAllVolumes() {
    Memory memory = situation.memory();
    return memory.fact(FOUNDER).isEmpty()
        && memory.fact(ElasticsearchSituation.JOINS).isEmpty()
        && !new LostQuorum(situation).hasVotersElsewhere()
        && situation.units().stream()
            .allMatch(
                unit -> situation.hasEmptyVolume(unit) && situation.clusterOf(unit).isEmpty());
  }

  private Optional<Decision> admit(ElasticsearchMember member) {
    Optional<VolumeState> volume = situation.volume(member.name());
    Optional<StartPermit> given = StartPermit.from(situation.facts(member.name()));
    boolean founder = isFounder(member.name());
    if (volume.isEmpty()
        || member.zone().isEmpty()
        || given
            .filter(old -> old.zone().equals(member.zone().get()) && (old.bootstrap() || !founder))
            .isPresent()) {
      return Optional.empty();
    }
    var parameters = new TreeMap<>(new StartPermit(member.zone().get(), founder).facts());
    parameters.put("volume", volume.get().id());
    return Optional.of(
        new Decision.Call(
            member.name(),
            founder && given.isPresent() ? AdmitNode.WITH_RESTART : AdmitNode.NAME,
            parameters,
            "admit-" + Sha256.shortHex(parameters + " after " + given),
            founder ? "it bootstraps the cluster" : "it joins the cluster"));
  }
}
