package io.upm.acceptance.node.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FirstWrite;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Tool;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerFirstWriteIT extends FirstWrite {
  PgbouncerFirstWriteIT() {
    super("pgbouncer", sql("app=>"));
  }

  @Override
  public void afterFirstWrite(Cluster cluster, Tool upm) {
    String secret = SET + "-app-owner-connection";
    String direct = GrowthScenario.secret(cluster, secret, "direct-uri");
    assertThat(direct)
        .contains("@" + SET + "-readwrite.")
        .isNotEqualTo(GrowthScenario.secret(cluster, secret, "uri"));
    assertThat(
            upm.connect("\\connect '%s'\nSELECT note FROM notes;\n".formatted(direct), SET)
                .expect(0)
                .out())
        .contains(VALUE);
    String host = GrowthScenario.secret(cluster, secret, "direct-host");
    assertThat(GrowthScenario.secret(cluster, secret, "direct-jdbc-url"))
        .startsWith("jdbc:postgresql://" + host + ":5432/app");

    assertThat(hostOfUser(cluster, "feed", "replication")).isEqualTo(host);
    String pool = hostOfUser(cluster, "web", "createdb");
    assertThat(pool).startsWith(SET + "-proxy");
    assertThat(hostOfUser(cluster, "web", "replication")).as("an existing user").isEqualTo(pool);
  }

  /** The Secret's database is named after the option, which shows that the Secret is current. */
  private static String hostOfUser(Cluster cluster, String name, String option) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: DatabaseUser
        metadata: {name: %s}
        spec: {unitSet: %s, database: %s, options: {%s: "true"}}
        """
            .formatted(name, SET, option, option));
    String secret = name + "-connection";
    cluster.await(
        "the Secret " + secret,
        () ->
            cluster.is("DatabaseUser", name, "Ready")
                && cluster.client.secrets().inNamespace(cluster.namespace).withName(secret).get()
                    != null
                && GrowthScenario.secret(cluster, secret, "database").equals(option));
    return GrowthScenario.secret(cluster, secret, "host");
  }
}
