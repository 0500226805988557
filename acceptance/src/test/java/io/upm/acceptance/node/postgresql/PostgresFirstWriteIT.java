package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FirstWrite;
import io.upm.acceptance.node.support.Tool;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The first write to a new database of this engine. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresFirstWriteIT extends FirstWrite {
  PostgresFirstWriteIT() {
    super("postgresql", sql("shop=>"));
  }

  @Override
  public List<String> createOptions() {
    return List.of("--database", "shop");
  }

  /** The other everyday commands know no engine, so one engine is enough for them. */
  @Override
  public void afterFirstWrite(Cluster cluster, Tool upm) {
    assertThat(upm.connect("", SET, "--uri", "--user", "shop").expect(0).out())
        .startsWith("postgresql://shop:");

    upm.runInProcess("set", SET, "work_mem=9MB").expect(0);
    assertThat(upm.connect("", SET, "--", "-Atc", "SHOW work_mem").expect(0).out())
        .isEqualTo("9MB\n");
    assertThat(upm.runInProcess("set", SET, "wrok_mem=9MB").expect(1).err())
        .startsWith("upm: the spec was refused: ");
    upm.run("run", SET, "set-variable", "variables.work_mem=9MB").expect(0);

    upm.runInProcess("scale", SET, "--units", "2").expect(0);
    assertThat(upm.runInProcess("switchover", SET).expect(0).out()).contains(SET + "-1");
    upm.connect("", SET, "--user", "shop", "--command", "INSERT INTO notes VALUES (2, 'b')")
        .expect(0);
    assertThat(upm.runInProcess("logs", SET, "--tail", "1").expect(0).out())
        .contains("[first-0] ", "[first-1] ");

    upm.connect("CREATE UNLOGGED TABLE drafts AS TABLE notes", SET, "-d", "shop").expect(0);
    upm.runInProcess("stop", SET, "--hibernate").expect(0);
    assertThat(cluster.pod(SET + "-0")).isEmpty();
    assertThat(upm.status(SET).out()).contains("Hibernated").doesNotContain("Problems");
    upm.runInProcess("start", SET).expect(0);
    assertThat(
            upm.connect(
                    "SELECT count(*) FROM notes JOIN drafts ON notes::text = drafts::text",
                    SET,
                    "-d",
                    "shop",
                    "--",
                    "-At")
                .expect(0)
                .out())
        .isEqualTo("2\n");

    upm.run("delete", SET).expect(2);
    assertThat(upm.runInProcess("delete", SET, "--yes").expect(0).out())
        .contains("This keeps:", "first-1-data");
    assertThat(
            cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace)
                .list()
                .getItems())
        .hasSize(2);
  }
}
