package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.BackupStoreStatus;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.cli.ToolRun;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tool of 0.2.0, which fails on any unknown field, with the objects of this runtime. */
@SuppressWarnings("NullAway.Init") // set by JUnit
class ReleasedToolIT {
  private static final String JARS = System.getenv().getOrDefault("UPM_RELEASED_TOOL", "");

  @TempDir Path folder;

  @BeforeAll
  static void requireTool() {
    assumeTrue(
        !JARS.isEmpty(),
        "UPM_RELEASED_TOOL is not set: hack/upm/previous-release needs a clone with its history");
  }

  @Test
  void readsAndChangesASet() throws Exception {
    try (var scene = new ControllerScene()) {
      String where = " -n " + scene.cluster().namespace();
      scene.runtime().engine().offers("1.2.3");
      // This mode has no topology, which the simulated runtime lacks.
      scene
          .cluster()
          .apply(
              "shop",
              "spec={type: acme, units: 1, storageSize: 1Gi, env: [{name: ARCH_MODE, value: single}]}");
      scene.awaitReady("shop", 1);

      assertThat(upm("--version")).contains("0.2.0");
      assertThat(upm("scale shop --units 2 --timeout 90s" + where)).contains("shop is ready");
      assertThat(upm("status shop" + where)).contains("2 of 2 units ready");
    }
  }

  @Test
  void readsAStoreThatHasAStatus() throws Exception {
    try (var scene = new ControllerScene()) {
      var store = new BackupStore();
      store.setMetadata(
          new ObjectMetaBuilder()
              .withName("s3")
              .withNamespace(scene.cluster().namespace())
              .build());
      store.setSpec(new BackupStoreSpec("backups", null, null, null, null, null, "none"));
      BackupStore created = scene.cluster().client().resource(store).create();
      created.setStatus(
          new BackupStoreStatus(
              Conditions.merge(
                  null,
                  List.of(DesiredCondition.is("Writable", "Checked", "It works.")),
                  1L,
                  Instant.now())));
      scene.cluster().client().resource(created).updateStatus();
      scene.cluster().apply("shop", "spec={type: acme, units: 1, storageSize: 1Gi}");

      assertThat(upm("backup shop --action copy --wait=false -n " + scene.cluster().namespace()))
          .contains("created Backup");
    }
  }

  @Test
  void listsPlugins() throws Exception {
    try (var scene = PluginScene.ofToy(folder, "1.0.0")) {
      scene.install("1.0.0");
      scene.awaitServing("1.0.0");

      assertThat(upm("plugin list")).contains(scene.id(), "Active");
    }
  }

  private String upm(String arguments) throws IOException, InterruptedException {
    var command = new ProcessBuilder(ToolRun.command(JARS + "/*", arguments.split(" ")));
    command.environment().put("KUBECONFIG", TestCluster.kubeconfig());
    return ToolRun.of(command, /* input= */ "", folder).expect(0).out();
  }
}
