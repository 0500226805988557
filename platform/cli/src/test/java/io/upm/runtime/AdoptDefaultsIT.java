package io.upm.runtime;

import static io.upm.runtime.ControllerScene.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.DefaultsAdoption;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.cli.ToolRun;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.testing.SimulatedOperation;
import io.upm.runtime.testing.TestCluster;
import io.upm.spi.engine.RevisedDefault;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sets that are older than a plugin's defaults, with the tool and a real API server. */
@SuppressWarnings("NullAway.Init") // set before each test
class AdoptDefaultsIT extends WithControllers {
  private static final RevisedDefault LINKS =
      new RevisedDefault("Links", "It refuses further links.", Map.of("max_links", "7"));
  private static final RevisedDefault SAFE_LINKS = LINKS.preventing("Anyone can link.");

  private TestCluster cluster;

  @BeforeEach
  void open() {
    cluster = scene.cluster();
  }

  @Test
  void anOlderSetListsAndAdoptsNewerDefaultsWithoutNewPods() {
    create("db");
    upgradePlugin(LINKS);
    Map<String, String> pods = scene.uids();

    assertThat(upm("status", "db").expect(0).out()).contains("Links", "upm adopt-defaults db");
    assertThat(upm("adopt-defaults", "db", "--dry-run", "--yes").expect(0).out())
        .contains("max_links=7");
    assertThat(upm("adopt-defaults", "db", "Lnks", "--yes").err()).contains("\"Lnks\"", "Links");
    upm("adopt-defaults", "db").expect(2);
    assertThat(DefaultsAdoption.requested(cluster.get(UnitSet.class, "db"))).isEmpty();

    upm("adopt-defaults", "db", "links", "--yes", "--timeout", "1m").expect(0);

    assertThat(hasLinks("db")).isTrue();
    assertThat(upm("status", "db").out()).doesNotContain("adopt-defaults");
    upm("adopt-defaults", "db", "links", "--yes").expect(0);
    assertThat(scene.same("db-0", pods)).isTrue();
  }

  @Test
  void anUnsafeDefaultIsAProblemAndItsAdoptionShowsTheAffectedClientsFirst() {
    create("db");
    upgradePlugin(SAFE_LINKS);
    scene.runtime().engine().reportsAffectedClients();

    assertThat(upm("status", "db").expect(1).out())
        .contains("Anyone can link.", "upm adopt-defaults db Links");
    upm("status", "db", "--wait", "1m").expect(0);

    var adoption =
        CompletableFuture.supplyAsync(
            () -> upm("adopt-defaults", "db", "Links", "--yes", "--timeout", "1m"));
    SimulatedOperation survey = await().atMost(SOON).until(this::survey, Optional::isPresent).get();
    assertThat(hasLinks("db")).isFalse();
    survey.succeed("checked", Map.of("Links", "shop from 10.0.0.7"));

    assertThat(adoption.join().expect(0).out())
        .contains("Affected client of db-0: shop from 10.0.0.7");
    assertThat(hasLinks("db")).isTrue();
    upm("status", "db").expect(0);
    await().atMost(SOON).until(() -> cluster.all(GrpcCall.class).isEmpty());
  }

  @Test
  void anOptInDefaultIsAdoptedOnlyByName() {
    scene.runtime().engine().revise(LINKS.optIn());
    create("db");

    assertThat(upm("adopt-defaults", "db", "--yes").expect(0).out())
        .contains("no default to adopt");
    assertThat(hasLinks("db")).isFalse();

    upm("adopt-defaults", "db", "Links", "--yes", "--timeout", "1m").expect(0);
    assertThat(hasLinks("db")).isTrue();
  }

  @Test
  void anUnmaskedLogIsAProblemThatOnlyARestartEnds() {
    create("db");
    upgradePlugin(SAFE_LINKS);
    String restart = "upm restart db -n " + cluster.namespace();
    scene.runtime().agents().reportUnmaskedOutput(new UnitKey(cluster.namespace(), "db-0"));
    await()
        .atMost(SOON)
        .until(() ->
            DefaultsAdoption.unsafe(cluster.get(UnitSet.class, "db")).contains("PrivateLogs"));

    assertThat(upm("adopt-defaults", "db", "--yes", "--timeout", "1m").expect(0).out())
        .contains(restart);

    assertThat(DefaultsAdoption.requested(cluster.get(UnitSet.class, "db")))
        .containsExactly("Links");
    assertThat(upm("adopt-defaults", "db", "PrivateLogs").expect(0).out()).contains(restart);
    assertThat(upm("status", "db").expect(1).out().replaceAll("\\s+", " "))
        .contains("PrivateLogs:", restart)
        .doesNotContain("adopt-defaults");
    upm("status", "db", "--wait", "1m").expect(0);

    upm("restart", "db", "--timeout", "1m").expect(0);

    await().atMost(SOON).untilAsserted(() -> upm("status", "db").expect(0));
  }

  @Test
  void aDefaultThatNeedsAnOutageSaysSoBeforeItsAdoption() {
    create("db");
    upgradePlugin(SAFE_LINKS.afterStopAndStart());

    assertThat(upm("adopt-defaults", "db", "--yes", "--timeout", "1m").expect(0).out())
        .contains("only after upm stop and upm start")
        .doesNotContain("upm restart");

    assertThat(hasLinks("db")).isTrue();
  }

  @Test
  void aSelectorChoosesTheSetsOfAllNamespaces() {
    String label = "run=" + cluster.namespace();
    create("a", "metadata/labels={run: %s}".formatted(cluster.namespace()));
    create("b", "metadata/labels={run: %s}".formatted(cluster.namespace()));
    create("c");
    upgradePlugin(SAFE_LINKS);

    upm("adopt-defaults").expect(2);
    assertThat(upm("adopt-defaults", "-l", "run=typo", "--yes").err()).contains("run=typo");
    assertThat(upm("adopt-defaults", "-A", "-l", label, "Links", "--yes").expect(0).out())
        .contains("/a adopts", "/b adopts", "can't tell which clients")
        .doesNotContain("/c adopts");

    assertThat(Stream.of("a", "b", "c")).map(this::hasLinks).containsExactly(true, true, false);
  }

  @Test
  void aSetThatIsRecreatedOnItsVolumesLocksNobodyOut() {
    create("db");
    upgradePlugin(SAFE_LINKS);

    cluster.remove(UnitSet.class, "db");
    await().atMost(SOON).until(() -> cluster.all(Unit.class).isEmpty());
    create("db");
    assertThat(hasLinks("db")).isFalse();

    cluster.remove(UnitSet.class, "db");
    await().atMost(SOON).until(() -> cluster.all(Unit.class).isEmpty());
    cluster.remove(PersistentVolumeClaim.class, "db-0-data");
    create("db");
    assertThat(hasLinks("db")).isTrue();
  }

  @Test
  void independentUnitsAreAProblemUntilTheUserChoosesThem() {
    cluster.apply("db", "spec/units=2");
    scene.awaitReady("db", 2);
    Map<String, String> pods = scene.uids();
    assertThat(upm("status", "db").expect(1).out().replaceAll("\\s+", " "))
        .contains("independent servers", "label unitset db " + Names.LABEL_MODE + "=standalone");

    cluster
        .set("db")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"%s\":\"standalone\"}}}".formatted(Names.LABEL_MODE));

    await().atMost(SOON).untilAsserted(() -> upm("status", "db").expect(0));
    assertThat(scene.uids()).isEqualTo(pods);
  }

  private void create(String name, String... changes) {
    cluster.apply(
        name,
        Stream.concat(Stream.of("spec/units=1", "spec/parameters={}"), Stream.of(changes))
            .toArray(String[]::new));
    scene.awaitReady(name, 1);
  }

  private void upgradePlugin(RevisedDefault added) {
    scene.runtime().engine().revise(added);
    scene.runtime().engine().installed(true);
    await()
        .atMost(SOON)
        .until(() ->
            cluster.all(UnitSet.class).stream()
                .allMatch(set -> DefaultsAdoption.lacking(set).contains(added.name())));
  }

  private Optional<SimulatedOperation> survey() {
    return cluster.all(GrpcCall.class).stream()
        .findFirst()
        .flatMap(call -> scene.runtime().agents().operation(call.getMetadata().getUid() + "-1"));
  }

  private boolean hasLinks(String set) {
    return cluster.get(Unit.class, set + "-0").getSpec().parameters().containsKey("max_links");
  }

  private ToolRun upm(String... arguments) {
    return ToolRun.of(
        Stream.concat(
                Stream.of(arguments),
                Stream.of("-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig()))
            .toArray(String[]::new));
  }
}
