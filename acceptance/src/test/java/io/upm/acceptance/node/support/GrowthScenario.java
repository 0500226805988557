package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The life of a set from a short manifest: it starts with one unit, grows to three, hibernates
 * while a client writes, and resumes with every acknowledged write.
 *
 * <p>A subclass declares its tags itself, because the test runner reads them from its source file.
 */
public abstract class GrowthScenario {
  public static final String SET = "short";

  private static final int MIN_WRITES = 20;
  private static final int CLIENT_TIMEOUT_MILLIS = 5000;

  private final String engine;
  private final String replicatedMode;

  public GrowthScenario(String engine, String replicatedMode) {
    this.engine = engine;
    this.replicatedMode = replicatedMode;
  }

  /**
   * @param host the address of the read-write Service
   */
  public abstract Ledger client(Cluster cluster, String host);

  /** Whether the client's writes are acknowledged without a replica. */
  public boolean writesToOneUnit() {
    return true;
  }

  /** Returns fields that the client needs in the spec, each after a comma. */
  public String furtherFields() {
    return "";
  }

  /** Waits for what the engine still does after the third unit has become ready. */
  public void awaitGrown(Cluster cluster, String host) {}

  public static String secret(Cluster cluster, String name, String key) {
    return new String(
        Base64.getDecoder()
            .decode(
                cluster
                    .client
                    .secrets()
                    .inNamespace(cluster.namespace)
                    .withName(name)
                    .require()
                    .getData()
                    .get(key)),
        StandardCharsets.UTF_8);
  }

  public static String connection(Cluster cluster, String key) {
    return secret(cluster, SET + "-admin-connection", key);
  }

  @Test
  public void growsHibernatesAndResumesWithEveryAcknowledgedWrite() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-growth-" + engine)) {
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: %s}
          spec: {type: %s, units: 1, storageSize: 2Gi%s}
          """
              .formatted(SET, engine, furtherFields()));
      cluster.awaitReady(SET, 1);
      assertThat(connection(cluster, "host"))
          .isEqualTo("%s-readwrite.%s.svc".formatted(SET, cluster.namespace));
      if (!writesToOneUnit()) {
        grow(cluster);
      }
      String host = cluster.service(SET + "-readwrite").getSpec().getClusterIP();
      Ledger client = client(cluster, host);
      try (var writer = NumberedWriter.start(client, CLIENT_TIMEOUT_MILLIS)) {
        awaitMoreWrites(cluster, writer);
        grow(cluster);
        awaitGrown(cluster, host);
        awaitMoreWrites(cluster, writer);

        cluster.edit("UnitSet", SET, spec -> spec.put("hibernate", true));
        awaitStatus(cluster, "Hibernated", "state");
        assertThat(cluster.client.pods().inNamespace(cluster.namespace).list().getItems())
            .isEmpty();

        cluster.edit("UnitSet", SET, spec -> spec.remove("hibernate"));
        cluster.awaitReady(SET, 3);
        awaitMoreWrites(cluster, writer);
        NumberedWriter.awaitRows(cluster, client, writer.stop());
      }
    }
  }

  private void grow(Cluster cluster) {
    cluster.edit("UnitSet", SET, spec -> spec.put("units", 3));
    awaitStatus(cluster, replicatedMode, "defaults", "mode");
    // The first unit may restart after the others have joined, so each step has its own timeout.
    for (String unit : List.of(SET + "-1", SET + "-2")) {
      cluster.await(
          unit + " Ready",
          () -> cluster.find("Unit", unit).isPresent() && cluster.is("Unit", unit, "Ready"));
    }
    cluster.awaitReady(SET, 3);
    awaitStatus(cluster, "Ready", "state");
  }

  private static void awaitStatus(Cluster cluster, String value, String... field) {
    String[] path = Stream.concat(Stream.of("status"), Stream.of(field)).toArray(String[]::new);
    cluster.await(
        "%s is %s".formatted(String.join(".", path), value),
        () -> value.equals(Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), path)));
  }

  private static void awaitMoreWrites(Cluster cluster, NumberedWriter writer) {
    int target = writer.acknowledgedSoFar() + MIN_WRITES;
    cluster.await("more acknowledged writes", () -> writer.acknowledgedSoFar() >= target);
  }
}
