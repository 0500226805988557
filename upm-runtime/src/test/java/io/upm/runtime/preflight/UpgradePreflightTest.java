package io.upm.runtime.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.unit.UnitViews;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UpgradePreflightTest {
  private final AcmeEngine engine = new AcmeEngine();
  private String runtime = "0.4.0";
  private List<UnitSet> sets = List.of();
  private List<Unit> units = List.of();

  @BeforeEach
  void reviseDefaults() {
    engine.revise(
        new RevisedDefault("RequireLogin", "Clients must log in.", Map.of("page", "32K"))
            .preventing("Anyone can read."),
        new RevisedDefault("RequireTls", "Clients must use TLS.", Map.of("checks", "ON"))
            .preventing("Anyone can listen."));
  }

  private UpgradePreflight check() {
    var deployment =
        new DeploymentBuilder()
            .withNewMetadata()
            .withNamespace("upm-system")
            .withName("upm-runtime")
            .addToLabels("app.kubernetes.io/version", runtime)
            .endMetadata()
            .build();
    return UpgradePreflight.of(new CurrentInstallation(List.of(deployment), sets, units), engine);
  }

  private static Unit unit(String status) {
    return TestManifests.unit(UnitViews.BY_HAND, "status=" + status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.4.0", "0.5.0", "0.10.0", "0.4.0-rc.1", "development"})
  void passesAtOrAboveTheFloor(String version) {
    runtime = version;
    units = List.of(unit("{agent: {version: %s, plugin: %<s}}".formatted(version)), unit("{}"));

    assertThat(check().text()).isEqualTo("UPM can be upgraded to this release.\n");
  }

  @Test
  void anOldRuntimeStandsForItsAgents() {
    runtime = "0.3.0";
    units = List.of(unit("{agent: {version: 0.3.0}}"));

    assertThat(check().obstacles())
        .singleElement()
        .satisfies(one -> {
          assertThat(one.object()).isEqualTo("Deployment upm-system/upm-runtime");
          assertThat(one.remedy()).startsWith("Upgrade to 0.4.0 first");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "Changing, upm status unit/solo-0 -n demo",
    "Refused, kubectl describe unit solo-0 -n demo",
    "ChangesWithPod, upm restart unit/solo-0 -n demo"
  })
  void anOldAgentsRemedyDependsOnItsUpgrade(String reason, String command) {
    units =
        List.of(
            unit(
                "{agent: {version: 0.3.0}, conditions: [{type: AgentCurrent, status: 'False', reason: %s}]}"
                    .formatted(reason)));

    assertThat(check().text()).contains("Unit demo/solo-0", "version 0.3.0", command);
  }

  @Test
  void onlyABundledPluginsVersionCounts() {
    units = List.of(unit("{agent: {version: 0.4.0, plugin: 0.3.0}}"));
    assertThat(check().text()).contains("It runs version 0.3.0 of plugin acme");

    units.getFirst().getSpec().template().spec().getContainers().getFirst().setName("other");
    assertThat(check().passed()).isTrue();
  }

  @Test
  void aSetMustStateItsChoice() {
    sets = List.of(TestManifests.set());

    assertThat(check().text())
        .isEqualTo(
            """
            UnitSet demo/db
              Anyone can read. Its spec must state whether that stays so.
              To change it, run this command. Clients must log in.
                kubectl patch unitset db -n demo --type merge --patch '{"spec":{"parameters":{"page":"32K"}}}'
              To keep it, run:
                kubectl patch unitset db -n demo --type merge --patch '{"spec":{"parameters":{"page":"16K"}}}'

            UPM can't be upgraded yet, and this check has changed nothing. If manifests in Git declare these objects, change them there.
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spec/parameters={page: 16K}",
        "spec/parameters={PAGE: 32K}",
        "status={defaults: {safety: [RequireLogin]}}",
        "status={lackingDefaults: [{name: RequireLogin, unsafe: true, takesEffectWith: Restart, message: m}]}"
      })
  void aStatedOrReportedChoicePasses(String change) {
    sets = List.of(TestManifests.set(change));

    assertThat(check().obstacles()).isEmpty();
  }

  @Test
  void aProxysChoiceIsInItsDatabasesSpec() {
    UnitSet proxy =
        TestManifests.set(
            "metadata={name: db-proxy, namespace: demo, uid: proxy-uid, ownerReferences: [{apiVersion: upm.syntropycloud.io/v1alpha2, kind: UnitSet, name: db, uid: set-uid, controller: true}]}");
    sets =
        List.of(TestManifests.set("spec/parameters={page: 16K}", "spec/proxy={units: 1}"), proxy);
    assertThat(check().text())
        .contains(
            "UnitSet demo/db-proxy",
            "unitset db -n demo --type merge --patch '{\"spec\":{\"proxy\":{\"parameters\":{\"page\":\"16K\"}}}}'");

    sets =
        List.of(
            TestManifests.set(
                "spec/parameters={page: 16K}", "spec/proxy={parameters: {page: 16K}}"),
            proxy);
    assertThat(check().obstacles()).isEmpty();
  }
}
