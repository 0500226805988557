package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Submits the parameters of unit-operator's documented GrpcCalls. Each is admitted, or its
 * replacement is named.
 */
@Tag("side-by-side")
@Tag("quick")
@Tag("docs")
class DocumentedCallsIT {
  private static final String BUCKET = "destination: 's3://backups/', backupType: full, ";

  @Test
  void admitsEachExampleOrNamesItsReplacement() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-documented-calls")) {
      for (String engine : List.of("mysql", "postgresql")) {
        submit(cluster, engine, "logical-backup", BUCKET + "compression: gzip, encryption: AES256");
        submit(cluster, engine, "logical-backup", BUCKET + "compression: bzip2");
        submit(cluster, engine, "physical-backup", BUCKET + "compression: 'true', parallel: '4'");
        submit(cluster, engine, "set-variable", "variables: {max_connections: '200'}");
        assertThatThrownBy(
                () -> submit(cluster, engine, "logical-backup", BUCKET + "retention: 7d"))
            .hasMessageContaining("spec.backup.keepFor");
        assertThatThrownBy(() ->
                submit(
                    cluster,
                    engine,
                    "restore",
                    "source: 's3://backups/b.tar.gz', targetDatabase: d, overwrite: 'false'"))
            .hasMessageContaining("restore-database");
      }
      assertThatThrownBy(() ->
              submit(
                  cluster,
                  "mysql",
                  "clone",
                  "sourceHost: db.example.com, sourcePort: '3306', sourceUser: u, sourcePassword: s3cret, databases: [a], skipTables: ['t.*']"))
          .hasMessageContaining("upm import")
          .hasMessageNotContaining("s3cret");
    }
  }

  private static void submit(Cluster cluster, String engine, String action, String parameters) {
    cluster
        .client
        .resource(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: GrpcCall
            metadata: {name: example}
            spec: {targetUnit: db-0, type: %s, action: %s, ttlSecondsAfterFinished: 3600, parameters: {%s}}
            """
                .formatted(engine, action, parameters))
        .inNamespace(cluster.namespace)
        .dryRun()
        .create();
  }
}
