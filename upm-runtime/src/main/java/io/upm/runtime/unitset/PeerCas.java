package io.upm.runtime.unitset;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.UnitSet;
import io.upm.runtime.connection.ConnectionSecrets;
import io.upm.runtime.kube.RecentResults;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.spi.engine.PeerServers;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the CAs of a set's {@link PeerServers}: once a minute, and always while there is none. */
final class PeerCas {
  private static final Pattern SET_NAME = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

  private final KubernetesClient client;
  private final TopologyObjects topologies;
  private final ConnectionSecrets connections;
  private final RecentResults<String> recent;

  PeerCas(
      KubernetesClient client,
      TopologyObjects topologies,
      ConnectionSecrets connections,
      InstantSource clock) {
    this.client = client;
    this.topologies = topologies;
    this.connections = connections;
    this.recent = new RecentResults<>(clock, SecretKeys.LONG_TTL);
  }

  /** Returns the certificates in PEM, or empty if none is needed or known. */
  Optional<String> of(ObservedSet view) {
    UnitSet set = view.set();
    List<String> names =
        view.engines().engine().filter(_ -> view.defaults().certificateSecret() != null).stream()
            .flatMap(engine -> engine.peerServers(GroupMembership.variablesOf(set)).stream())
            .flatMap(peers -> setsOf(peers, set.getMetadata().getNamespace()))
            .filter(name -> SET_NAME.matcher(name).matches())
            .filter(name -> !name.equals(set.getMetadata().getName()))
            .distinct()
            .sorted()
            .toList();
    return names.isEmpty() ? Optional.empty() : recent.find(set, names).or(() -> read(set, names));
  }

  private Stream<String> setsOf(PeerServers peers, String namespace) {
    return topologies
        .state(peers.engine(), namespace, peers.name())
        .filter(topology -> !topology.nodes().isEmpty())
        .map(topology -> topology.nodes().stream().map(unit -> unit.replaceFirst("-\\d+$", "")))
        .orElseGet(() -> Stream.of(peers.name()));
  }

  private Optional<String> read(UnitSet set, List<String> names) {
    var sets = client.resources(UnitSet.class).inNamespace(set.getMetadata().getNamespace());
    String cas =
        names.stream()
            .flatMap(name -> Stream.ofNullable(sets.withName(name).get()))
            .filter(peer -> peer.getSpec() != null)
            .flatMap(peer -> connections.caCertificate(peer).stream())
            .collect(Collectors.joining("\n"));
    if (cas.isBlank()) {
      return Optional.empty();
    }
    recent.put(set, names, cas);
    return Optional.of(cas);
  }
}
