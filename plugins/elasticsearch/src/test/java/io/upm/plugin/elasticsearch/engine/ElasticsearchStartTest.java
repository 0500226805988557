package io.upm.plugin.elasticsearch.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.SampleNode;
import io.upm.plugin.elasticsearch.backup.TestRestoreJobs;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.config.VolumeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ElasticsearchStartTest {
  @TempDir private Path root;

  @Test
  void nodeKeepsItsDataRoleUntilItsShardsAreGone() throws IOException {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    new ElasticsearchStart(files).writeConfiguration();
    new VolumeState("id", "uuid", "9.5.3", 1).write(files.instance());
    Path shard = Files.createDirectories(files.data().resolve("nodes/0/indices/uuid/0"));

    var master = new NodeRoles(files, "master");
    assertThat(master.chooseForStart()).isEmpty();
    assertThat(master.advice().orElseThrow()).contains("has index data");
    assertThat(new NodeRoles(files, "data").chooseForStart()).isEmpty();

    Files.delete(shard);
    assertThat(master.advice().orElseThrow()).contains("upm restart");
    assertThat(master.chooseForStart()).isEqualTo("master");
    assertThat(master.advice()).isEmpty();
  }

  @Test
  void nodeBootstrapsOnlyUntilItHasJoinedAndRefusesADowngrade() {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    var launch = new ElasticsearchStart(files);
    assertThat(launch.startBlocker()).as("an empty volume may be initialized").isEmpty();
    VolumeState.createIfMissing(files.instance());
    assertThat(launch.startBlocker().orElseThrow()).contains("admits it");

    new StartPermit("a", true).write(files.instance());
    launch.writeConfiguration();
    assertThat(files.serverSettings()).content().contains("initial_master_nodes");

    new VolumeState("id", "uuid", "9.6.0", 1).write(files.instance());
    launch.writeConfiguration();
    assertThat(files.serverSettings()).content().doesNotContain("initial_master_nodes");
    assertThat(launch.startBlocker().orElseThrow()).contains("Set spec.version to 9.6.0");
  }

  @Test
  void serverSeesRenewedTokensAndChangedFiles() throws IOException {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    Path mounted = Files.writeString(root.resolve("mounted"), "first");
    new UserFiles(files)
        .linkTokens(
            Map.of(
                "AWS_WEB_IDENTITY_TOKEN_FILE",
                mounted.toString(),
                "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                mounted.toString()));
    new ElasticsearchStart(files).writeConfiguration();

    Files.writeString(mounted, "second");
    new UserFiles(files).install();

    Path podIdentity = files.config("repository-s3/eks-pod-identity-token");
    assertThat(files.config("files/mounted")).hasContent("second");
    assertThat(files.config("repository-s3/aws-web-identity-token-file")).hasContent("second");
    assertThat(podIdentity).hasContent("second");
    assertThat(files.config("jvm.options")).content().contains("TokenFile=" + podIdentity);
  }

  @Test
  void onlyATestRestoreStopsWatcherAndLifecyclePolicies() throws IOException {
    String testRestore = "trial-nightly-0123abcd";
    assertThat(TestRestoreJobs.startSettings(testRestore, root)).isEmpty();

    Files.createDirectories(root.resolve("modules/x-pack-watcher"));
    Files.createDirectories(root.resolve("modules/x-pack-ilm"));

    assertThat(TestRestoreJobs.startSettings("trial-shop", root)).isEmpty();
    assertThat(TestRestoreJobs.startSettings(testRestore, root))
        .containsOnlyKeys("xpack.watcher.enabled", "indices.lifecycle.poll_interval");
  }
}
