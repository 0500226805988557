package io.upm.runtime.unit.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.EngineContainer;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unit.AgentImage;
import io.upm.runtime.unit.UnitDecision;
import io.upm.runtime.unit.UnitViews;
import io.upm.runtime.unitset.SetPlan;
import io.upm.runtime.unitset.UnitObjects;
import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares the whole Pod with a golden file. {@code -Dupm.golden.update=true} regenerates it. */
class PodObjectsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden");
  private static final String OS = "kubernetes.io/os";
  private static final String ARCHITECTURE = "kubernetes.io/arch";

  @Test
  void putsTheAgentIntoTheContainerOfASetsUnit() throws IOException {
    var plan =
        new SetPlan(
            TestManifests.set(
                "spec/edition=community",
                "spec/emptyDir=[{name: log, mountPath: /LOG_MOUNT, size: 1Gi}]",
                "spec/secret/cipher={name: aes, key: AES_SECRET_KEY}",
                "spec/certificateSecret={name: tls, organization: acme}",
                "spec/podAntiAffinityPreset=soft",
                "spec/nodeAffinityPreset=[{key: disk, values: [ssd]}]",
                "spec/extraVolume=[{volume: {name: x, configMap: {name: c}}, volumeMountPath: /X}]"),
            new AcmeEngine(),
            EngineVersion.parse("1.2.3"),
            new TreeMap<>());
    Unit unit = UnitObjects.newUnit(plan, 0);
    unit.getMetadata().setUid("unit-uid");

    compare("set-pod.yaml", pod(unit, Optional.empty()));
  }

  @Test
  void keepsWhatAUserWroteByHand() throws IOException {
    Unit unit =
        TestManifests.unit(
            UnitViews.BY_HAND,
            "spec/template/metadata={labels: {a: b}}",
            "spec/template/spec/terminationGracePeriodSeconds=60",
            "spec/template/spec/securityContext={runAsUser: 27}",
            "spec/template/spec/containers/0/livenessProbe={tcpSocket: {port: 7000}}",
            "spec/template/spec/containers/0/securityContext={readOnlyRootFilesystem: false}",
            "spec/template/spec/containers/+={name: exporter, image: 'exporter:1'}");

    compare("hand-made-pod.yaml", pod(unit, Optional.of("node-a")));
  }

  @Test
  void hasTheSameHashHoweverItIsWritten() {
    Unit one = TestManifests.unit(UnitViews.BY_HAND);
    Unit other = TestManifests.SERIALIZATION.clone(one);

    assertThat(PodObjects.templateHash(other)).isEqualTo(PodObjects.templateHash(one));
    assertThat(
            PodObjects.templateHash(
                TestManifests.unit(UnitViews.BY_HAND, "spec/template/spec/priority=1")))
        .isNotEqualTo(PodObjects.templateHash(one));
  }

  @Test
  void runsOnNodesThatThereAreImagesFor() {
    assertThat(nodes("", "spec/template/spec/priority=1")).isEqualTo(Map.of(OS, "linux"));
    assertThat(nodes("arm64", "spec/template/spec/nodeSelector={disk: ssd}"))
        .isEqualTo(Map.of("disk", "ssd", OS, "linux", ARCHITECTURE, "arm64"));
    assertThat(nodes("arm64", "spec/template/spec/nodeSelector={kubernetes.io/arch: amd64}"))
        .as("what the template says holds")
        .isEqualTo(Map.of(OS, "linux", ARCHITECTURE, "amd64"));
    assertThat(
            nodes(
                "arm64",
                "spec/template/spec/affinity={nodeAffinity:"
                    + " {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms:"
                    + " [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values:"
                    + " [amd64]}]}]}}}"))
        .isEqualTo(Map.of(OS, "linux"));
  }

  @Test
  void replacesNoPodForThoseNodes() {
    var views = new UnitViews();
    views.runPod();
    views.agentImage = new AgentImage("upm-agent:1", true, "amd64");

    assertThat(views.decide().pod()).isInstanceOf(UnitDecision.PodStep.Keep.class);
  }

  private static Map<String, String> nodes(String architecture, String change) {
    Unit unit = TestManifests.unit(UnitViews.BY_HAND, change);
    return PodObjects.pod(
            unit,
            EngineContainer.of(unit).orElseThrow(),
            new PodSettings(
                "upm-agent:1",
                new PodIds(1999, 1999),
                "/DATA_MOUNT",
                Optional.empty(),
                architecture))
        .getSpec()
        .getNodeSelector();
  }

  private static Pod pod(Unit unit, Optional<String> node) {
    return PodObjects.pod(
        unit,
        EngineContainer.of(unit).orElseThrow(),
        new PodSettings("upm-agent:1", new PodIds(1999, 1999), "/DATA_MOUNT", node, ""));
  }

  private static void compare(String file, Pod pod) throws IOException {
    String text = TestManifests.SERIALIZATION.asYaml(pod);
    Path golden = GOLDEN.resolve(file);
    if (Boolean.getBoolean("upm.golden.update")) {
      Files.createDirectories(GOLDEN);
      Files.writeString(golden, text, StandardCharsets.UTF_8);
    }
    assertThat(text).isEqualTo(Files.readString(golden));
  }
}
