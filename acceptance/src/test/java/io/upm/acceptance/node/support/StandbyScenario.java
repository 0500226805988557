package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The life of a standby in another cluster, as its manual describes it. */
public abstract class StandbyScenario extends StandbyFixture {
  protected StandbyScenario(String engine) {
    super(engine);
  }

  @Test
  @Order(1)
  public void theStandbyServesReadsThroughTheBucket() {
    Set<Long> rows = source.writeRows();
    flushArchive();

    NumberedWriter.awaitRows(
        standby.cluster, standby.ledgerAt(standby.address(SET + "-readonly")), rows);
    assertThat(standby.status(SET)).contains("all units follow " + source.folder());
    assertThat(source.standby("message")).contains(standby.folder());
    assertThat(source.status(SET)).doesNotContain(standby.folder());
    assertThat(standby.cluster.list("Backup")).isEmpty();
    Stream.of(source, standby)
        .forEach(site -> {
          site.cluster.apply(
              "---\n{apiVersion: upm.syntropycloud.io/v1alpha1, kind: Database, metadata: {name: shop}, spec: {unitSet: orders, owner: shop}}");
          site.cluster.await(
              "the declared database", () -> site.cluster.is("Database", "shop", "Ready"));
        });
  }

  @Test
  @Order(2)
  public void aNewDelayedStandbyNamesAMissingKeyAndServesReadsOnceItIsAdded() {
    try (var third =
        new StandbySite(
            System.getenv("UPM_KUBECONFIG"), standby.cluster.namespace + "2", engine, 1)) {
      store.declareIn(third.cluster);
      var keys =
          third.cluster.client.secrets().inNamespace(third.cluster.namespace).withName("s3-keys");
      String sourceKey = keys.require().getData().get("encryptionKey");
      third.cluster.apply(
          store.secret("s3-keys", Base64.getEncoder().encodeToString(new byte[32])));
      third.create(SET, 1, "standbyOf: {source: \"%s\", delay: 1h}".formatted(source.folder()));
      String advice = "Add that key to the BackupStore's Secret, as one of encryptionKey.1";
      third.cluster.await("the key's message", () -> third.status(SET).contains(advice));

      keys.edit(secret -> {
        secret.getData().put("encryptionKey.1", sourceKey);
        return secret;
      });
      third.awaitRole("Following");
      third.cluster.await("a known lag", () -> third.lagSeconds().isPresent());
      third.awaitReady();
      third.cluster.await(
          "an endpoint for reads",
          () ->
              !third
                  .cluster
                  .client
                  .pods()
                  .inNamespace(third.cluster.namespace)
                  .withLabels(third.cluster.service(SET + "-readonly").getSpec().getSelector())
                  .list()
                  .getItems()
                  .isEmpty());
    }
  }

  @Test
  @Order(3)
  public void itFollowsANewPrimaryAndNewPasswords() {
    source.tool.runInProcess("switchover", SET).expect(0);
    source
        .cluster
        .client
        .secrets()
        .inNamespace(source.cluster.namespace)
        .withName(SET + "-secret")
        .edit(secret -> {
          secret
              .getData()
              .replaceAll((user, _) ->
                  Base64.getEncoder()
                      .encodeToString(("Rotated-1-" + user).getBytes(StandardCharsets.UTF_8)));
          return secret;
        });
    Set<Long> rows = source.writeRows();

    flushArchive();
    standby.cluster.await(
        "the source's password", () -> standby.password().equals(source.password()));
    standby.awaitRowsOnAllUnits(rows);
  }

  @Test
  @Order(4)
  public void oneChangeAloneStartsNoSwitchover() {
    source.setStandbyOf(Map.of("source", standby.folder()));
    source.cluster.await(
        "the explanation", () -> source.standby("message").contains("has not asked to take over"));
    source.writeRows();
    source.setStandbyOf(Map.of());
    source.awaitRole("Source");

    standby.setStandbyOf(Map.of());
    standby.awaitRole("PromotionPending");
    source.writeRows();
    standby.setStandbyOf(Map.of("source", source.folder()));
    standby.awaitRole("Following");
  }

  @Test
  @Order(4)
  public void aForgedClaimIsReportedAndFencesNothing() throws IOException {
    Path records = store.file(source.folder().replaceFirst("/$", "_standby/"), "");
    var claim =
        (ObjectNode) new JsonMapper().readTree(records.resolve("source/manifest.json").toFile());
    claim.putObject("position").put("claimEpoch", "1").put("claimPrimary", standby.folder());
    Path file =
        Files.createDirectories(records.resolve("claims/0000000001-peer-0"))
            .resolve("manifest.json");
    Files.writeString(file, claim.toString());
    source.cluster.await(
        "the refusal", () -> source.standby("message").contains("0000000001-peer-0/ is ignored"));
    source.writeRows();
    assertThat(standby.standby("reason")).isEqualTo("Following");
    Files.delete(file);
  }

  @Test
  @Order(5)
  public void aSwitchoverAndASwitchBackKeepAllData() {
    var awkward = new AwkwardScripts(engine);
    awkward.run("change", source.tool, SET);
    List<String> original = awkward.run("fingerprint", source.tool, SET);
    standby.awaitReady();

    switchOverUnderWrites(() ->
        source.switchTo(standby, "--to-address", standby.address(SET + "-readwrite")).expect(0));
    assertThat(awkward.run("fingerprint", source.tool, SET)).containsExactlyElementsOf(original);
    standby.awaitStreaming();
    source.cluster.await(
        "the owner", () -> source.cluster.is("DatabaseUser", "shop-owner", "Ready"));
    source.cluster.await(
        "a backup of the new primary",
        () -> source.cluster.is("BackupSchedule", SET + "-backup", "LastBackupSucceeded"));
    assertThat(source.cluster.list("Backup").getFirst().getMetadata().getCreationTimestamp())
        .isGreaterThan(
            source
                .cluster
                .find("DatabaseUser", "shop-owner")
                .orElseThrow()
                .getMetadata()
                .getCreationTimestamp());

    switchOverUnderWrites(() -> source.switchTo(standby).expect(0));
    assertThat(awkward.run("fingerprint", source.tool, SET)).containsExactlyElementsOf(original);
  }

  @Test
  @Order(6)
  public void aReturningSourceIsFencedAndKeepsItsData() throws IOException {
    Set<Long> archived = source.writeRows();
    flushArchive();
    standby.awaitRowsOnAllUnits(archived);
    // Without its archive in the bucket, the standby can't get the source's last commits.
    standby.tool.runInProcess("stop", SET).expect(0);
    // An agent keeps fetching logs for a few seconds after its server has stopped.
    standby.replacePods();
    Set<Long> unarchived = source.writeRows();
    // The source could otherwise archive these rows after its archive has been moved.
    flushArchive();
    source.tool.runInProcess("stop", SET).expect(0);
    standby.cluster.await("a stopped standby raises no alert", () -> !standby.hasLagMetric());
    Path archive = archiveOf(source);
    Files.move(archive, archive.resolveSibling("lost"));
    standby.tool.runInProcess("start", SET).expect(0);

    assertThat(standby.tool.runInProcess("promote", SET).expect(1).err())
        .contains("--accept-data-loss");
    assertThat(
            standby
                .tool
                .runInProcess("promote", SET, "--accept-data-loss", "--yes", "--timeout", "4m")
                .expect(0)
                .out())
        .contains("with its source's commits up to 20");
    swapRoles();
    Set<Long> later = source.writeRows();
    source.awaitRowsOnAllUnits(archived);
    assertThat(NumberedWriter.missing(source.readWrite(), unarchived)).isEqualTo(unarchived);

    try (var writer =
        NumberedWriter.start(new AlternatingLedger(List.of(standby.readWrite())), 1000)) {
      standby.tool.runInProcess("start", SET, "--wait=false").expect(0);
      standby.awaitRole("Fenced");
      standby.awaitRowsOnAllUnits(unarchived);
      DataSafety.verify(
          "the returning source accepts no write", () -> assertThat(writer.stop()).isEmpty());
    }
    String replaced = standby.replacedData();
    standby.setStandbyOf(Map.of("source", source.folder()));
    standby.awaitRowsOnAllUnits(later);
    standby.awaitReady();
    assertThat(standby.replacedData()).isNotEqualTo(replaced);
  }

  @Test
  @Order(7)
  public void aGapIsReportedAndItsAdviceWorks() throws IOException {
    assertThat(standby.hasLagMetric()).isTrue();
    // The agent of a server that is only stopped would fetch logs for a few more seconds.
    standby.cluster.edit("UnitSet", SET, spec -> spec.put("hibernate", true));
    standby.cluster.await(
        "no Pod is left",
        () -> standby.unitNames().stream().allMatch(unit -> standby.cluster.pod(unit).isEmpty()));
    standby.cluster.await("a hibernated standby raises no alert", () -> !standby.hasLagMetric());
    List<Path> earlier = archivedLogs();
    Set<Long> rows = source.writeRows();
    flushArchive();
    List<Path> lost = archivedLogs();
    source.writeRows();
    flushArchive();
    source.cluster.await(
        "no replica would archive the files again",
        () ->
            source.unitNames().stream()
                .noneMatch(unit ->
                    source
                        .cluster
                        .exec(unit, engine, "ls", "-R", "/DATA_MOUNT/data")
                        .contains(".ready")));
    for (Path file : lost) {
      if (!earlier.contains(file)) {
        Files.delete(file);
      }
    }
    standby.cluster.edit("UnitSet", SET, spec -> spec.put("hibernate", false));
    standby.cluster.await(
        "the gap's message",
        () ->
            standby
                .status(SET)
                .matches(".*has a gap.*upm run orders-. reseed-standby --stop-engine.*"));
    source.tool.runInProcess("backup", SET).expect(0);
    standby
        .unitNames()
        .forEach(unit ->
            standby
                .tool
                .runInProcess("run", unit, "reseed-standby", "--stop-engine", "--yes")
                .expect(0));
    standby.awaitRowsOnAllUnits(rows);
    standby.awaitReady();
  }

  @Test
  @Order(8)
  public void aDelayedStandbyCatchesUpOnlyForASwitchover() throws IOException {
    standby.setStandbyOf(Map.of("source", source.folder(), "delay", "1 H"));
    standby.cluster.await(
        "the delay",
        () ->
            standby.unitNames().stream()
                .allMatch(unit ->
                    standby
                        .cluster
                        .exec(unit, engine, "cat", "/DATA_MOUNT/standby.properties")
                        .contains("delay=3600")));
    Set<Long> rows = source.writeRows();
    flushArchive();
    standby.cluster.await("a growing lag", () -> standby.lagSeconds().orElse(0L) > 40);

    assertThat(NumberedWriter.missing(standby.ledgerAt(standby.address(SET + "-readonly")), rows))
        .isEqualTo(rows);
    switchOverUnderWrites(() -> source.switchTo(standby).expect(0));
    source.awaitRowsOnAllUnits(rows);
  }

  @Test
  @Order(9)
  public void aPromotionNeedsNeitherTheBucketNorEveryUnit()
      throws IOException, InterruptedException {
    standby.setStandbyOf(
        Map.of("source", source.folder(), "address", source.address(SET + "-readwrite")));
    standby.awaitStreaming();
    Set<Long> rows = source.writeRows();
    standby.awaitRowsOnAllUnits(rows);
    String preferred =
        String.valueOf(
            Cluster.at(
                standby.cluster.find(standby.topologyKind(), SET).orElseThrow(),
                "spec",
                engine.equals("mysql") ? "source" : "primary",
                "name"));
    standby.cluster.edit("UnitSet", SET, spec -> spec.put("topology", Map.of("mode", "rpl_async")));
    standby.awaitReady();
    standby.tool.runInProcess("stop", preferred).expect(0);
    store.freeze();
    try {
      assertThat(
              standby
                  .tool
                  .runInProcess("promote", SET, "--accept-data-loss", "--yes", "--timeout", "4m")
                  .expect(0)
                  .out())
          .contains("could not be read");
      standby.writeRows();
    } finally {
      store.thaw();
    }

    source.awaitRole("Fenced");
    standby.tool.runInProcess("start", preferred).expect(0);
    standby.awaitReady();
    standby.awaitRowsOnAllUnits(rows);
    standby.awaitRowsOnAllUnits(standby.writeRows());
    assertThat(standby.primary()).isNotEqualTo(preferred);
  }

  private Path archiveOf(StandbySite site) {
    return store.file(
        site.folder().replaceFirst("/$", engine.equals("mysql") ? "_logs/" : "_wal/"), "");
  }

  private List<Path> archivedLogs() throws IOException {
    try (Stream<Path> files = Files.walk(archiveOf(source))) {
      return files
          .filter(file -> Files.isRegularFile(file) && !file.endsWith("manifest.json"))
          .toList();
    }
  }
}
