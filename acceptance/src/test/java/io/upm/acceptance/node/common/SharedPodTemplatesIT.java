package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Rolls a template through two sets, one of which has a maintenance window in the end. */
@Tag("side-by-side")
@Tag("redis")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedPodTemplatesIT {
  private Cluster cluster;
  private List<SmallRedis> sets;
  private String image;

  @BeforeAll
  void createSets() {
    cluster = Cluster.inNamespace("acceptance-templates");
    sets = List.of(new SmallRedis(cluster, "a"), new SmallRedis(cluster, "b"));
    sets.forEach(set -> set.apply(""));
    sets.forEach(SmallRedis::awaitReady);
    image = cluster.pod("a-0").orElseThrow().getSpec().getContainers().getFirst().getImage();
  }

  @AfterAll
  void close() {
    cluster.close();
    Advised.shell("kubectl delete sharedpodtemplate acceptance --ignore-not-found", "");
  }

  @Test
  @Order(1)
  void aPausedTemplateShowsItsSetsAndChangesNothing() {
    List<String> before = podUids();
    applyTemplate("echo one >/site/note", "pause: true");

    cluster.await("the preview", () -> templateStatus().contains("0 of 2 UnitSets"));
    assertThat(templateStatus())
        .contains("acceptance-templates/a", "acceptance-templates/b", "Paused");
    assertThat(podUids()).isEqualTo(before);
  }

  @Test
  @Order(2)
  void aBrokenTemplateReachesOneSetAndItsCorrectionAll() {
    List<String> before = podUids();
    applyTemplate("exit 1", "pause: false");

    cluster.await("the rollback", () -> templateStatus().contains("was rolled back"));
    cluster.await("both sets serve", () -> cluster.isReady("a", 1) && cluster.isReady("b", 1));
    assertThat(templateStatus()).contains("must be updated and ready first");
    assertThat(podUids()).filteredOn(before::contains).hasSize(1);

    applyTemplate("echo two >/site/note", "pause: false");

    cluster.await("the rollout", () -> templateStatus().contains("2 of 2 UnitSets"));
    assertThat(sets).allSatisfy(set -> assertThat(set.run("cat /site/note")).isEqualTo("two"));
    assertThat(cluster.exec("a-0", "reader", "cat", "/site/note")).contains("two");
  }

  @Test
  @Order(3)
  void aChangeWaitsForTheWindowButHealingDoesNot() {
    SmallRedis set = sets.getFirst();
    ZonedDateTime opens =
        ZonedDateTime.now(ZoneOffset.UTC).plusHours(3).truncatedTo(ChronoUnit.HOURS);
    cluster.edit(
        "UnitSet",
        "a",
        spec ->
            spec.putAll(
                Map.of(
                    "maintenanceWindow",
                    window(opens),
                    "env",
                    List.of(Map.of("name", "TZ", "value", "Asia/Tokyo")))));
    cluster.await(
        "the window in the status",
        () ->
            new Tool(cluster.namespace)
                .runInProcess("status", "a")
                .out()
                .contains(opens.toInstant().toString()));

    set.kubectl("delete pod a-0");
    cluster.await(
        "the previous template", () -> cluster.isReady("a", 1) && set.ask("PING").equals("PONG"));
    assertThat(set.run("echo $TZ")).doesNotContain("Tokyo");

    cluster.edit(
        "UnitSet",
        "a",
        spec ->
            spec.put(
                "maintenanceWindow", window(ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(65))));
    cluster.await(
        "the change",
        () ->
            cluster
                .pod("a-0")
                .filter(pod -> pod.getSpec().toString().contains("Tokyo"))
                .isPresent());
  }

  private static Map<String, String> window(ZonedDateTime opens) {
    return Map.of(
        "schedule", "%d %d * * *".formatted(opens.getMinute(), opens.getHour()), "duration", "1 H");
  }

  private void applyTemplate(String script, String pause) {
    Advised.shell(
        """
        kubectl apply -f - <<'END'
        apiVersion: platform.upm.syntropycloud.io/v1alpha1
        kind: SharedPodTemplate
        metadata: {name: acceptance}
        spec:
          selector: {types: [Redis], namespaces: [acceptance-templates]}
          maxConcurrentSets: 1
          %s
          pod:
            volumes: [{name: site, emptyDir: {}}]
            volumeMounts: &site [{name: site, mountPath: /site}]
            initContainers: [{name: prepare, command: [sh, -c, "%s"], image: "%s", volumeMounts: *site}]
            containers: [{name: reader, command: [sh, -c, "trap exit TERM; sleep 1d & wait"], image: "%<s", volumeMounts: *site}]
        END
        """
            .formatted(pause, script, image),
        "");
  }

  private String templateStatus() {
    GenericKubernetesResource template =
        cluster
            .client
            .genericKubernetesResources(
                "platform.upm.syntropycloud.io/v1alpha1", "SharedPodTemplate")
            .withName("acceptance")
            .get();
    return String.valueOf(Cluster.at(template, "status"));
  }

  private List<String> podUids() {
    return sets.stream()
        .map(set -> cluster.pod(set.unit()).orElseThrow().getMetadata().getUid())
        .toList();
  }
}
