package io.upm.acceptance.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A set whose units replicate, and what its users do with it. */
record ReplicatedSet(Cluster cluster, String name, Replicated engine) {
  /** One of MySQL. */
  ReplicatedSet(Cluster cluster, String name) {
    this(cluster, name, Replicated.MYSQL);
  }

  /** Applies it with that many units. */
  void apply(int units) {
    cluster.apply(manifest(units));
  }

  String manifest(int units) {
    return Manifests.replicated(name, units);
  }

  /** Of all Pods in the set's namespace. */
  Set<String> podUids() {
    return cluster.client.pods().inNamespace(cluster.namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  String unitName(int ordinal) {
    return name + "-" + ordinal;
  }

  /** Name of the unit that takes writes. */
  String source() {
    return engine.source(cluster.find(engine.kind(), name).orElseThrow());
  }

  /** Exchanges {@code spec.source} and the entry of that name in {@code spec.replica}. */
  void prefer(String unit) {
    cluster.edit(
        engine.kind(),
        name,
        spec -> {
          var replicas = new ArrayList<Object>((List<?>) spec.get(engine.replicasField()));
          Object chosen =
              replicas.stream()
                  .filter(one -> unit.equals(((Map<?, ?>) one).get("name")))
                  .findFirst()
                  .orElseThrow();
          replicas.set(replicas.indexOf(chosen), spec.get(engine.sourceField()));
          var source = new HashMap<Object, Object>((Map<?, ?>) chosen);
          source.remove("isolated");
          spec.put(engine.sourceField(), source);
          spec.put(engine.replicasField(), replicas);
        });
  }

  DatabaseClient readwrite() {
    return DatabaseClient.ofService(cluster, name + "-readwrite");
  }

  DatabaseClient readonly() {
    return DatabaseClient.ofService(cluster, name + "-readonly");
  }

  DatabaseClient unit(int ordinal) {
    return DatabaseClient.ofUnit(cluster, unitName(ordinal));
  }

  /** What clients write to that go where the Service leads. */
  Ledger ledger() {
    return engine.ledger(DatabaseClient.addressOf(cluster, name + "-readwrite", engine.port()));
  }

  /** The same of one server. */
  Ledger ledger(String unit) {
    return engine.ledger(cluster.podAddress(unit));
  }

  /** Awaits that the first units each have every row that was acknowledged. */
  void awaitRowsOnAll(int units, Set<Long> acknowledged) {
    for (int unit = 0; unit < units; unit++) {
      NumberedWriter.awaitRows(cluster, ledger(unitName(unit)), acknowledged);
    }
  }

  /** The same of each unit that is to have what the source has. */
  void awaitRowsOnCopies(Set<Long> acknowledged) {
    for (String unit : engine.copies(cluster.find(engine.kind(), name).orElseThrow())) {
      NumberedWriter.awaitRows(cluster, ledger(unit), acknowledged);
    }
  }
}
