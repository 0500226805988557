package io.upm.acceptance.node.support;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A replicated UnitSet, with the operations that its users perform on it. */
public record ReplicatedSet(Cluster cluster, String name, Replicated engine) {
  /** Uses MySQL as the engine. */
  public ReplicatedSet(Cluster cluster, String name) {
    this(cluster, name, Replicated.MYSQL);
  }

  /** Applies the MySQL manifest with that many units. */
  public void apply(int units) {
    cluster.apply(manifest(units));
  }

  public String manifest(int units) {
    return Manifests.replicated(name, units);
  }

  /** Returns the UIDs of all Pods in the set's namespace. */
  public Set<String> podUids() {
    return cluster.client.pods().inNamespace(cluster.namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  public String unitName(int ordinal) {
    return name + "-" + ordinal;
  }

  /** Returns the name of the writable unit. */
  public String source() {
    return engine.source(cluster.find(engine.kind(), name).orElseThrow());
  }

  /**
   * Requests a switchover by swapping {@code spec.source} with the unit's entry in {@code
   * spec.replica}.
   */
  public void prefer(String unit) {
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

  /** Switches over, and waits for the Service too, which follows status with a delay. */
  public void switchMysqlTo(String unit) {
    prefer(unit);
    cluster.await(unit + " is the source", () -> source().equals(unit));
    cluster.await(
        "the Service routes to " + unit,
        () -> readwrite().tryRead("SELECT @@hostname WHERE NOT @@super_read_only").contains(unit));
  }

  public DatabaseClient readwrite() {
    return DatabaseClient.ofService(cluster, name + "-readwrite");
  }

  public DatabaseClient readonly() {
    return DatabaseClient.ofService(cluster, name + "-readonly");
  }

  public DatabaseClient unit(int ordinal) {
    return DatabaseClient.ofUnit(cluster, unitName(ordinal));
  }

  /** Returns a client that connects through the read-write Service. */
  public Ledger ledger() {
    return engine.ledger(DatabaseClient.addressOf(cluster, name + "-readwrite", engine.port()));
  }

  /** Returns a client that connects directly to one unit. */
  Ledger ledger(String unit) {
    return engine.ledger(cluster.podAddress(unit));
  }

  /** Waits until each of the first {@code units} units has every acknowledged row. */
  public void awaitRowsOnAll(int units, Set<Long> acknowledged) {
    for (int unit = 0; unit < units; unit++) {
      NumberedWriter.awaitRows(cluster, ledger(unitName(unit)), acknowledged);
    }
  }

  /** Waits until the source and each of its replicas have every acknowledged row. */
  void awaitRowsOnCopies(Set<Long> acknowledged) {
    for (String unit : engine.copies(cluster.find(engine.kind(), name).orElseThrow())) {
      NumberedWriter.awaitRows(cluster, ledger(unit), acknowledged);
    }
  }
}
