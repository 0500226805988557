package io.upm.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodList;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.VersionSkewModule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LazyModelModuleTest {
  @Test
  void readsWhatTheEagerSerializationReads() {
    assertSame(
        PodList.class,
        "items: [{spec: {affinity: null, future: 1, containers: [{readinessProbe: {httpGet: {port: sql}}}], volumes: [{emptyDir: {sizeLimit: 1Gi}}]}}]");
    assertSame(
        UnitSet.class,
        "spec: {type: a, version: 8, units: 1, topology: {mode: b, future: 1}, resources: {limits: {cpu: 1}}}");
    assertSame(
        Unit.class,
        "spec: {template: {}}\nstatus: {phase: Future, agent: {version: a, future: 1}, podIPs: [{ip: b, future: 2}]}");
  }

  @Test
  void theLibraryKnowsTheFileOfEachEntryOfAKubeconfig(@TempDir Path folder) throws IOException {
    File first =
        Files.writeString(
                folder.resolve("first"), "contexts: [{name: a, context: {cluster: b, user: c}}]")
            .toFile();
    File second =
        Files.writeString(
                folder.resolve("second"),
                "clusters: [{name: b, cluster: {server: 'https://b.invalid'}}]\nusers: [{name: c, user: {token: d}}]")
            .toFile();

    var config = Kubeconfig.read(List.of(first, second), "a").config();

    assertThat(List.of(config.getFile(), config.getFileWithCluster(), config.getFileWithAuthInfo()))
        .containsExactly(first, second, second);
  }

  private static void assertSame(Class<?> type, String yaml) {
    var eager = VersionSkewModule.serialization();
    Object read = LazyModelModule.serialization().unmarshal(yaml, type);

    assertThat(read).isEqualTo(eager.unmarshal(yaml, type));
    assertThat(eager.asJson(read)).isEqualTo(eager.asJson(eager.unmarshal(yaml, type)));
  }
}
