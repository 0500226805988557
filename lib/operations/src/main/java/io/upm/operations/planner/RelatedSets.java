package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.EngineTraits;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.TopologyFinder;
import io.upm.operations.plan.GitOpsTools;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The sets that a required setting links with one set.
 *
 * @param others the other sets of its namespace
 */
record RelatedSets(
    NamespaceReader cluster,
    UnitSet set,
    List<UnitSet> others,
    Function<UnitSet, Optional<KnownEngine>> engines) {
  private static final JsonMapper JSON = new JsonMapper();

  /** Removes the set's units from the topologies that list them, and names its dependents. */
  void planUnlinking(OperationPlan plan) {
    settingsOf(set)
        .filter(setting -> !setting.listedIn().isEmpty())
        .flatMap(setting ->
            set
                .effectiveSpec()
                .variable(setting.variable())
                .flatMap(this::topologyOf)
                .map(topology -> new Listing(topology, setting.listedIn()))
                .stream())
        .distinct()
        .forEach(listing -> removeUnits(listing, plan));
    others.stream()
        .filter(other ->
            other.effectiveSpec().env().stream().anyMatch(one -> name().equals(one.getValue())))
        .flatMap(this::dependencyWarnings)
        .distinct()
        .forEach(plan::warn);
  }

  private record Listing(TopologyFinder.Found topology, String field) {}

  private Optional<TopologyFinder.Found> topologyOf(String related) {
    var finder = new TopologyFinder(cluster.client(), cluster.namespace());
    return NamespaceReader.ifReadable(() -> finder.findIfPresent(related)).flatMap(found -> found);
  }

  private void removeUnits(Listing listing, OperationPlan plan) {
    TopologyFinder.Found topology = listing.topology();
    JsonNode listed = JSON.valueToTree(topology.object()).path("spec").path(listing.field());
    List<JsonNode> remaining =
        listed
            .valueStream()
            .filter(unit -> !unit.asText().matches(Pattern.quote(name()) + "-\\d+"))
            .toList();
    if (remaining.size() == listed.size()) {
      return;
    }
    ObjectWrite write =
        ObjectWrite.of(
            ObjectWrite.Verb.MERGE,
            topology.kind(),
            topology.object(),
            Patches.specField(listing.field(), JSON.valueToTree(remaining)));
    String where = "spec.%s of %s".formatted(listing.field(), topology.displayName());
    GitOpsTools.reverting(write.before(), write.after())
        .ifPresentOrElse(
            tool ->
                plan.warn(
                    "The units of %s are listed in %s, which %s manages. Remove them in Git, or %s is degraded without them."
                        .formatted(name(), where, tool, write.name())),
            () ->
                plan.write(write)
                    .warn(
                        "The units of %s are removed from %s, so that %s runs without them."
                            .formatted(name(), where, write.name())));
  }

  private Stream<String> dependencyWarnings(UnitSet other) {
    return settingsOf(other)
        .filter(setting -> setting.relatedEngine().equals(set.effectiveSpec().type()))
        .map(EngineTraits.Setting::variable)
        .filter(variable -> other.effectiveSpec().variable(variable).equals(Optional.of(name())))
        .map(variable ->
            "%s names %s in %s, and won't work without it."
                .formatted(other.getMetadata().getName(), name(), variable));
  }

  private Stream<EngineTraits.Setting> settingsOf(UnitSet one) {
    return engines.apply(one).flatMap(KnownEngine::traits).stream()
        .flatMap(traits -> traits.requiredSettings().stream());
  }

  private String name() {
    return set.getMetadata().getName();
  }
}
