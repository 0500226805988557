package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/**
 * Submits the parameters of unit-operator's documented GrpcCalls. Each is admitted, or its
 * replacement is named.
 */
public abstract class DocumentedCalls {
  private static final String BUCKET = "destination: 's3://backups/', backupType: full, ";

  private final String engine;

  protected DocumentedCalls(String engine) {
    this.engine = engine;
  }

  @Test
  public void admitsEachExampleOrNamesItsReplacement() {
    Cluster cluster = Cluster.inNamespace("acceptance-documented-" + engine);
    try {
      submit(cluster, "logical-backup", BUCKET + "compression: gzip, encryption: AES256");
      submit(cluster, "logical-backup", BUCKET + "compression: bzip2");
      submit(cluster, "physical-backup", BUCKET + "compression: 'true', parallel: '4'");
      submit(cluster, "set-variable", "variables: {max_connections: '200'}");
      assertThatThrownBy(() -> submit(cluster, "logical-backup", BUCKET + "retention: 7d"))
          .hasMessageContaining("spec.backup.keepFor");
      assertThatThrownBy(() ->
              submit(
                  cluster,
                  "restore",
                  "source: 's3://backups/b.tar.gz', targetDatabase: d, overwrite: 'false'"))
          .hasMessageContaining("restore-database");
      assertThatThrownBy(() ->
              submit(
                  cluster,
                  "clone",
                  "sourceHost: db.example.com, sourcePort: '3306', sourceUser: u, sourcePassword: s3cret, databases: [a], skipTables: ['t.*']"))
          .hasMessageContaining("upm import")
          .hasMessageNotContaining("s3cret");
    } finally {
      cluster.closeAfterDryRuns();
    }
  }

  private void submit(Cluster cluster, String action, String parameters) {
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
