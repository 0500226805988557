package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Owners;
import io.upm.api.SetTopologySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.status.CrashLog;
import io.upm.runtime.addon.AddOns;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unitset.SetDecision.TopologyStep;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a {@link SetDecision}. Each write is idempotent. */
final class SetActor {
  /** The field manager for a UnitSet's children. */
  static final String FIELD_MANAGER = "upm-unitset";

  private static final Logger LOG = LoggerFactory.getLogger(SetActor.class);

  private final KubernetesClient client;
  private final Applier applier;
  private final TopologyObjects topologies;
  private final AddOns addOns;

  SetActor(KubernetesClient client, TopologyObjects topologies, AddOns addOns) {
    this.client = client;
    this.applier = new Applier(client, FIELD_MANAGER);
    this.topologies = topologies;
    this.addOns = addOns;
  }

  /**
   * Carries out the decision.
   *
   * @return a message for each write that was refused
   */
  List<String> act(ObservedSet view, SetDecision decision) {
    var writes = new RefusableWrites();
    Map<String, Service> services = byName(view.services());
    for (Service service : decision.services()) {
      String name = service.getMetadata().getName();
      writes.run(
          "the Service \"%s\"".formatted(name), () -> applier.apply(service, services.get(name)));
    }
    Map<String, Unit> units = byName(view.units());
    // The log is deleted with the failed Pod.
    Rollback.addLogExcerpts(view, decision.units(), CrashLog.readingFrom(client)::readExcerpt);
    for (Unit unit : decision.units()) {
      String name = unit.getMetadata().getName();
      writes.run("the Unit \"%s\"".formatted(name), () -> applier.apply(unit, units.get(name)));
    }
    actOnBudgets(view, decision.budgets(), writes);
    actOnAddOns(view, decision.addOns(), writes);
    var failures = new ArrayList<String>(writes.failures());
    failures.addAll(actOnTopology(view.set(), decision.topology()));
    for (Service service : decision.surplusServices()) {
      LOG.info("deleting Service {}", service.getMetadata().getName());
      client.resource(service).delete();
    }
    decision.removed().ifPresent(this::remove);
    decision
        .replacedVolumes()
        .flatMap(unit -> new VolumeReplacer(client, topologies).replace(unit, view))
        .ifPresent(failures::add);
    return failures;
  }

  private void actOnBudgets(
      ObservedSet view, DisruptionBudgetDecision decision, RefusableWrites writes) {
    decision
        .desired()
        .ifPresent(budget -> {
          String name = budget.getMetadata().getName();
          writes.run(
              "the PodDisruptionBudget \"%s\"".formatted(name),
              () -> applier.apply(budget, byName(view.budgets()).get(name)));
        });
    for (PodDisruptionBudget budget : decision.surplus()) {
      String name = budget.getMetadata().getName();
      LOG.info("deleting PodDisruptionBudget {}", name);
      writes.run(
          "to delete the PodDisruptionBudget \"%s\"".formatted(name),
          () -> client.resource(budget).delete());
    }
  }

  private void actOnAddOns(ObservedSet view, AddOnDecision decision, RefusableWrites writes) {
    Map<String, GenericKubernetesResource> live =
        view.addOns().objects().stream()
            .collect(Collectors.toMap(AddOnDecision::id, Function.identity()));
    for (GenericKubernetesResource object : decision.desired()) {
      String id = AddOnDecision.id(object);
      writes.run("the %s".formatted(id), () -> applier.apply(object, live.get(id)));
    }
    for (GenericKubernetesResource object : decision.surplus()) {
      LOG.info("deleting {}", AddOnDecision.id(object));
      writes.run("to delete " + AddOnDecision.id(object), () -> client.resource(object).delete());
    }
    addOns.watchForCrds(decision.missing());
  }

  private List<String> actOnTopology(UnitSet set, TopologyStep step) {
    String engine = set.getSpec().type();
    String namespace = set.getMetadata().getNamespace();
    return switch (step) {
      case TopologyStep.NoChange noChange -> List.of();
      case TopologyStep.Apply apply ->
          topologies
              .applyOwned(
                  engine,
                  namespace,
                  apply.set(),
                  Optional.ofNullable(set.getSpec().topology()).map(SetTopologySpec::service),
                  Owners.controller(set))
              .stream()
              .map(Problem::sentence)
              .toList();
      case TopologyStep.Delete delete -> {
        topologies.deleteOwned(
            engine, namespace, set.getMetadata().getName(), set.getMetadata().getUid());
        yield List.of();
      }
    };
  }

  /**
   * Deletes in the foreground, so the Unit exists until its Pod is gone, and the next one waits.
   */
  private void remove(Unit unit) {
    LOG.info("removing Unit {}", unit.getMetadata().getName());
    client.resource(unit).withPropagationPolicy(DeletionPropagation.FOREGROUND).delete();
  }

  private static <T extends io.fabric8.kubernetes.api.model.HasMetadata> Map<String, T> byName(
      List<T> objects) {
    return objects.stream()
        .collect(Collectors.toMap(object -> object.getMetadata().getName(), Function.identity()));
  }
}
