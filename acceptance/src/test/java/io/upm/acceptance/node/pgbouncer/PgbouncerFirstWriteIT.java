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
  }
}
