package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One side of a source and its standby: the set {@code orders} in a namespace of some cluster. */
final class StandbySite implements AutoCloseable {
  static final String SET = "orders";

  final Cluster cluster;
  final Tool tool;
  private final String kubeconfig;
  private final String engine;
  private final int units;

  StandbySite(String kubeconfig, String namespace, String engine, int units) {
    this.kubeconfig = kubeconfig;
    this.engine = engine;
    this.units = units;
    this.cluster = Cluster.inNamespace(kubeconfig, namespace);
    this.tool = new Tool(kubeconfig, namespace);
  }

  /** Creates a set with further lines of its spec. */
  void create(String name, int count, String... fields) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %s}
        spec:
          type: %s
          units: %d
          storageSize: 20Gi
          backup: {store: s3}
          %s
        """
            .formatted(name, engine, count, String.join("\n  ", fields)));
  }

  void createSource(HostStore store) {
    store.declareIn(cluster);
    create(SET, units);
    awaitReady();
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", SET + "-backup", "LastBackupSucceeded"));
  }

  void createStandbyOf(StandbySite source, HostStore store) {
    store.declareIn(cluster);
    create(SET, units, source.asSource());
    awaitRole("Following");
    awaitReady();
  }

  String asSource() {
    return "standbyOf: {source: \"%s\"}".formatted(folder());
  }

  String folder() {
    return "s3://%s/%s/%s/".formatted(HostStore.BUCKET, cluster.namespace, SET);
  }

  void setStandbyOf(Map<String, String> field) {
    cluster.edit(
        "UnitSet",
        SET,
        spec -> spec.compute("standbyOf", (_, _) -> field.isEmpty() ? null : field));
  }

  void awaitReady() {
    cluster.awaitReady(SET, units);
  }

  void awaitRole(String reason) {
    cluster.await(
        "the condition Standby has the reason " + reason, () -> reason.equals(standby("reason")));
  }

  /** Returns a field of the set's condition {@code Standby}. */
  String standby(String field) {
    return Cluster.condition(cluster.find("UnitSet", SET).orElseThrow(), "Standby", field);
  }

  String primary() {
    return String.valueOf(
        Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), "status", "primary"));
  }

  String topologyKind() {
    return isMysql() ? "MysqlReplication" : "PostgresReplication";
  }

  void awaitStreaming() {
    cluster.await(
        "all units stream",
        () ->
            unitNames().stream()
                .allMatch(unit ->
                    Boolean.TRUE.equals(
                        Cluster.at(
                            cluster.find(topologyKind(), SET).orElseThrow(),
                            "status",
                            "topology",
                            unit,
                            "streaming"))));
  }

  /** Returns the lag of the first unit. */
  Optional<Long> lagSeconds() {
    return cluster
        .find(topologyKind(), SET)
        .map(topology ->
            (Number) Cluster.at(topology, "status", "topology", SET + "-0", "lagSeconds"))
        .map(Number::longValue);
  }

  boolean hasLagMetric() {
    return cluster
        .client
        .raw(
            "/api/v1/namespaces/upm-system/pods/%s:8080/proxy/metrics"
                .formatted(cluster.leader().orElseThrow().getMetadata().getName()))
        .lines()
        .anyMatch(line ->
            line.startsWith("upm_standby_lag_seconds") && line.contains(cluster.namespace + '"'));
  }

  List<String> unitNames() {
    return IntStream.range(0, units).mapToObj(ordinal -> SET + "-" + ordinal).toList();
  }

  /** Deletes the units' Pods, and waits until others have their names. */
  void replacePods() {
    List<String> old =
        unitNames().stream()
            .map(unit -> cluster.pod(unit).orElseThrow().getMetadata().getUid())
            .toList();
    unitNames()
        .forEach(
            unit -> cluster.client.pods().inNamespace(cluster.namespace).withName(unit).delete());
    cluster.await(
        "new Pods",
        () ->
            unitNames().stream()
                .map(cluster::pod)
                .allMatch(pod ->
                    pod.filter(one -> !old.contains(one.getMetadata().getUid())).isPresent()));
  }

  /** Returns the folders with data that a new copy has replaced. */
  String replacedData() {
    return unitNames().stream()
        .map(
            unit -> cluster.execOrFail(unit, engine, "/bin/sh", "-c", "echo /DATA_MOUNT/*").strip())
        .peek(names -> assertThat(names).contains("standby.properties"))
        .flatMap(names -> Stream.of(names.split(" ")))
        .filter(name -> name.contains("replaced-"))
        .sorted()
        .collect(Collectors.joining(" "));
  }

  Tool.Result switchTo(StandbySite standby, String... options) {
    return tool.runInProcess(
        "switchover",
        Stream.concat(
                Stream.of(
                    SET,
                    "--to-kubeconfig",
                    standby.kubeconfig,
                    "--to-namespace",
                    standby.cluster.namespace,
                    "--timeout",
                    "5m"),
                Stream.of(options))
            .toArray(String[]::new));
  }

  String status(String set) {
    return tool.runInProcess("status", set).out().replaceAll("\\s+", " ");
  }

  String administrator() {
    return isMysql() ? "root" : "postgres";
  }

  String password() {
    return passwordOf(SET);
  }

  private String passwordOf(String set) {
    Secret secret =
        cluster.client.secrets().inNamespace(cluster.namespace).withName(set + "-secret").require();
    return new String(
        Base64.getDecoder().decode(secret.getData().get(administrator())), StandardCharsets.UTF_8);
  }

  String address(String service) {
    return cluster.service(service).getSpec().getClusterIP();
  }

  Ledger ledgerAt(String address) {
    return ledgerOf(SET, address);
  }

  Ledger ledgerOf(String set, String address) {
    return isMysql()
        ? new MysqlLedger(DatabaseClient.at(address).as(administrator(), passwordOf(set)))
        : new PostgresLedger(address, passwordOf(set));
  }

  Ledger readWrite() {
    return ledgerAt(address(SET + "-readwrite"));
  }

  void awaitRowsOnAllUnits(Set<Long> rows) {
    unitNames()
        .forEach(
            unit -> NumberedWriter.awaitRows(cluster, ledgerAt(cluster.podAddress(unit)), rows));
  }

  /** Writes a few rows through the read-write Service, and returns them. */
  Set<Long> writeRows() {
    try (var writer = NumberedWriter.start(new AlternatingLedger(List.of(readWrite())), 5000)) {
      cluster.await("acknowledged writes", () -> writer.acknowledgedSoFar() >= 5);
      return writer.stop();
    }
  }

  private boolean isMysql() {
    return engine.equals("mysql");
  }

  @Override
  public void close() {
    cluster.close();
  }
}
