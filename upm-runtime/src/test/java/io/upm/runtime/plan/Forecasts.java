package io.upm.runtime.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Owners;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.operation.BlockedCommits;
import io.upm.operations.plan.FieldChanges;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.unit.AgentImage;
import io.upm.runtime.unit.DecideUnit;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitView;
import io.upm.runtime.unitset.AddOnDecision;
import io.upm.runtime.unitset.Forecast;
import io.upm.runtime.unitset.ObservedSet;
import io.upm.spi.config.ConfigFile;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plans for changes to a running UnitSet of three units. */
public final class Forecasts {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  static final String TOPOLOGY = "spec/topology={mode: pair}";

  private final AcmeEngine engine = new AcmeEngine();
  private final UnitSet before = TestManifests.set(TOPOLOGY);

  BlockedCommits blockedCommits = BlockedCommits.NONE;

  public ObjectPlan newVersionAndParameter() {
    return plan(
        TOPOLOGY,
        "spec/version='1.2.4'",
        "spec/parameters={max_links: 7}",
        "spec/externalService={type: NodePort}",
        "spec/storages/0/size=20Gi");
  }

  ObjectPlan plan(String... changes) {
    UnitSet wanted = TestManifests.set(changes);
    List<Unit> units = Forecast.of(view(before, List.of())).units();
    units.forEach(unit -> unit.getMetadata().setUid("uid-" + unit.getMetadata().getName()));
    var forecast = new SetForecast(world(wanted, units));
    return new ObjectPlan(
        "UnitSet",
        "demo",
        "db",
        Verb.CHANGE,
        FieldChanges.between(CanonicalJson.tree(before), CanonicalJson.tree(wanted)),
        forecast.problems(),
        forecast.notes(),
        forecast.units(),
        forecast.files());
  }

  PlanInput world(UnitSet wanted, List<Unit> units) {
    var children = new HashMap<String, UnitView.Children>();
    for (Unit unit : units) {
      children.put(unit.getMetadata().getName(), made(unit));
    }
    return new PlanInput(
        view(wanted, units),
        Optional.of(before),
        Optional.empty(),
        children,
        (one, input) ->
            List.of(
                new ConfigFile(
                    "acme.conf",
                    "links=" + input.parameters().getOrDefault("max_links", "0") + "\nport=7000\n",
                    false)));
  }

  /** Returns the children that the reconciler would create for a Unit. */
  private UnitView.Children made(Unit unit) {
    var decision =
        DecideUnit.decide(
            new UnitView(
                unit,
                Optional.of(engine),
                UnitView.Sources.NONE,
                UnitView.Children.NONE,
                UnitView.UnitPlacement.NONE,
                Optional.empty(),
                new AgentImage("agent:1", true),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                NOW));
    Pod pod = ((PodStep.Create) decision.pod()).pod();
    ConfigMap document = decision.configMap().orElseThrow();
    assertThat(Owners.controls(unit, pod)).isTrue();
    return new UnitView.Children(
        Optional.of(pod),
        Optional.of(document),
        decision.claims().stream()
            .collect(Collectors.toMap(claim -> claim.getMetadata().getName(), claim -> claim)));
  }

  ObservedSet view(UnitSet set, List<Unit> units) {
    return new ObservedSet(
        set,
        new ObservedSet.Engines(List.of("acme"), Optional.of(engine)),
        units,
        List.of(),
        AddOnDecision.View.NONE,
        new ObservedSet.References(
            Map.of("db-secret", Set.of("boss", "replication")), new TreeMap<>(), false),
        new ObservedSet.Topology(
            Optional.of(new TopologyState(true, "", "db-1", blockedCommits)), false),
        NOW);
  }
}
