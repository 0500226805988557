package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Drills and their mistakes on a staging standby, beside production and its real standby. */
public abstract class DrillScenario extends StandbyFixture {
  private final String table;
  private StandbySite staging;

  protected DrillScenario(String engine) {
    super(engine);
    this.table = engine.equals("mysql") ? "acceptance.items" : "items";
  }

  @BeforeAll
  public void createStaging() {
    staging =
        new StandbySite(
            System.getenv("UPM_KUBECONFIG"), standby.cluster.namespace + "2", engine, 1);
    for (StandbySite site : List.of(source, standby)) {
      StandbyLoginChecks.declare(site);
      new StandbyProxyChecks(site).declare();
    }
    sql(source, "CREATE TABLE %1$s (id INT PRIMARY KEY); INSERT INTO %1$s VALUES (7001);");
    staging.createStandbyOf(source, store);
  }

  @AfterAll
  public void deleteStaging() {
    staging.close();
  }

  @Test
  @Order(1)
  public void applicationsCanWaitOnTheStandby() {
    String password = StandbyLoginChecks.rotate(source);
    flushArchive();

    StandbyLoginChecks.awaitPassword(standby, password);
    new StandbyProxyChecks(standby).awaitReads();
    new StandbyParameterChecks(source, standby).differAndAgreeAgain();
  }

  @Test
  @Order(2)
  public void aHeldStandbyAdvancesToJustBeforeADrop() {
    staging.awaitRowsOnAllUnits(writeAndArchive());
    staging.setStandbyOf(Map.of("source", source.folder(), "delay", "1h"));
    control(staging, "hold");
    sql(source, "INSERT INTO %s VALUES (7002);");
    Instant beforeTheDrop = Instant.now();
    sql(source, "DROP TABLE %s;");
    standby.awaitRowsOnAllUnits(writeAndArchive());
    assertThat(sql(staging, "SELECT id FROM %s;")).contains("7001").doesNotContain("7002");

    control(staging, "advance", "--until", beforeTheDrop.toString());
    assertThat(sql(staging, "SELECT id FROM %s;")).contains("7001", "7002");

    staging
        .tool
        .runInProcess(
            "standby detach", SET, "--until", "2020-01-01T00:00:00Z", "--yes", "--wait=false")
        .expect(0);
    staging.cluster.await(
        "the advice", () -> staging.status(SET).contains("use upm standby attach"));
    control(staging, "attach", "--yes");
    assertThat(staging.replacedData()).isEmpty();

    control(staging, "hold");
    control(staging, "resume");
    assertThat(sql(staging, "SELECT id FROM %s;")).contains("7001", "7002");
    staging.setStandbyOf(Map.of("source", source.folder()));
    staging.awaitRowsOnAllUnits(writeAndArchive());
  }

  @Test
  @Order(3)
  public void aDrillAtAnEarlierTimeLeavesProductionAlone() throws IOException {
    Set<Long> earlier = source.writeRows();
    Instant time = Instant.now();
    Set<Long> later = writeAndArchive();
    standby.awaitRowsOnAllUnits(later);

    try (var production = NumberedWriter.start(source.readWrite(), 5000).slowly()) {
      control(standby, "detach", "--until", time.toString(), "--yes");
      standby.awaitReady();
      standby.awaitRowsOnAllUnits(earlier);
      assertThat(NumberedWriter.missing(standby.readWrite(), later)).isEqualTo(later);
      new StandbyProxyChecks(standby).awaitWrites();
      StandbyLoginChecks.awaitLogin(standby);
      deleteAllRows(standby);
      assertThat(source.standby("reason")).isEqualTo("Source");
      control(standby, "attach", "--yes");

      var rows = new HashSet<>(production.stop());
      rows.addAll(earlier);
      flushArchive();
      Stream.of(source, standby, staging).forEach(site -> site.awaitRowsOnAllUnits(rows));
    }
    for (String unit : standby.unitNames()) {
      // PostgreSQL asks for a retry until it has archived the drill's last WAL.
      standby.cluster.await(
          "the drill's data is deleted",
          Duration.ofSeconds(10),
          () -> standby.tool.runInProcess("run", unit, "discard-replaced", "--yes").code() == 0);
    }
    assertThat(standby.replacedData()).isEmpty();
  }

  @Test
  @Order(4)
  public void productionResumesAfterAMistakenPromotion() {
    var rows = new HashSet<>(writeAndArchive());
    assertThat(staging.tool.runInProcess("promote", SET).expect(1).err()).contains("fence");
    staging
        .tool
        .runInProcess("promote", SET, "--accept-data-loss", "--yes", "--timeout", "4m")
        .expect(0);
    source.awaitRole("Fenced");
    new StandbyProxyChecks(source).awaitNoService();
    deleteAllRows(staging);
    staging.tool.runInProcess("run", staging.primary(), "flush-log-archive").expect(0);

    source
        .tool
        .runInProcess("promote", SET, "--accept-data-loss", "--yes", "--timeout", "4m")
        .expect(0);

    staging.awaitRole("Fenced");
    staging.cluster.delete("UnitSet", SET);
    new StandbyProxyChecks(source).awaitWrites();
    rows.addAll(writeAndArchive());
    source.awaitRowsOnAllUnits(rows);
    standby.awaitRowsOnAllUnits(rows);
  }

  @Test
  @Order(5)
  public void passwordsProxiesAndRestoresCrossASwitchover() throws IOException {
    String password = StandbyLoginChecks.rotate(source);
    source.awaitReady();
    standby.awaitReady();

    switchOverUnderWrites(() -> source.switchTo(standby).expect(0));

    new SwitchoverRestoreChecks(standby, source).assertRestorableFromBothSides();
    StandbyLoginChecks.awaitPassword(source, password);
    new StandbyProxyChecks(source).awaitWrites();
    new StandbyProxyChecks(standby).awaitReads();
  }

  private Set<Long> writeAndArchive() {
    Set<Long> rows = source.writeRows();
    flushArchive();
    return rows;
  }

  private void deleteAllRows(StandbySite site) {
    site.tool
        .connect("DELETE FROM %s;".formatted(table.replace("items", "numbered")), SET)
        .expect(0);
  }

  /** Runs statements about the table, on the primary or on the staging set's only unit. */
  private String sql(StandbySite site, String statements) {
    return site.tool
        .connect(statements.formatted(table), site.equals(source) ? SET : SET + "-0")
        .expect(0)
        .out();
  }

  private static void control(StandbySite site, String command, String... options) {
    site.tool
        .runInProcess(
            "standby " + command,
            Stream.concat(Stream.of(SET, "--timeout", "5m"), Stream.of(options))
                .toArray(String[]::new))
        .expect(0);
  }
}
