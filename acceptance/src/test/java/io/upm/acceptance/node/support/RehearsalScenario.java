package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal finds what would fail, keeps its copy on request, and leaves the set alone. */
public abstract class RehearsalScenario {
  private static final String NAME = RecoverableSet.NAME;
  private static final String COPY = NAME + "-rehearsal";

  /**
   * @param obstacle the statement that prevents the upgrade
   * @param named what the failure names
   * @param remedy the statement that removes the obstacle
   */
  public record Case(
      String engine, String from, String to, String obstacle, String named, String remedy) {}

  private final Case upgrade;

  protected RehearsalScenario(Case upgrade) {
    this.upgrade = upgrade;
  }

  @Test
  void anUpgradeThatCannotSucceedFailsInItsRehearsal(@TempDir Path directory) throws IOException {
    try (var set = new RecoverableSet("acceptance-rehearsal", upgrade.engine(), 1, directory)) {
      set.create("version: '%s', storageSize: 2Gi, backup: {store: s3}".formatted(upgrade.from()));
      set.createTable("items", 1000);
      set.sql("shop", upgrade.obstacle());
      String pod = set.cluster.pod(NAME + "-0").orElseThrow().getMetadata().getUid();

      assertThat(run(set, "--to", upgrade.to(), "--rehearse").expect(1).err())
          .contains(upgrade.named());
      assertCopyIsGone(set);

      set.sql("shop", upgrade.remedy());
      assertThat(run(set, "--to", upgrade.to(), "--rehearse", "--keep").expect(0).out())
          .contains("The rehearsal has passed", "is kept");
      String copy = set.cluster.podAddress(COPY + "-0");
      assertThat(set.sqlAt(copy, "shop", "SELECT version()").getFirst()).contains(upgrade.to());
      assertThat(
              set.sqlAt(
                  copy, "shop", "DELETE FROM items WHERE id > 600", "SELECT count(*) FROM items"))
          .containsExactly("600");

      run(set, "--cancel").expect(0);
      assertCopyIsGone(set);
      assertThat(set.count("items")).isEqualTo(1000);
      assertThat(set.cluster.pod(NAME + "-0").orElseThrow().getMetadata().getUid()).isEqualTo(pod);

      assertThat(run(set, "--to", upgrade.to(), "--offline").expect(0).out())
          .contains("The rehearsal has passed");
      assertThat(set.sql("shop", "SELECT version()").getFirst()).contains(upgrade.to());
      assertThat(set.count("items")).isEqualTo(1000);
    }
  }

  private static void assertCopyIsGone(RecoverableSet set) {
    assertThat(set.cluster.find("UnitSet", COPY)).isEmpty();
    assertThat(
            set.cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(set.cluster.namespace)
                .list()
                .getItems())
        .noneMatch(pvc -> pvc.getMetadata().getName().startsWith(COPY));
  }

  private static Tool.Result run(RecoverableSet set, String... options) {
    Tool.Result result =
        set.site.tool.runInProcess(
            "upgrade",
            Stream.concat(Stream.of(NAME, "--yes"), Stream.of(options)).toArray(String[]::new));
    System.out.print(result.err() + result.out());
    return result;
  }
}
