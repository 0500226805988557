package io.upm.runtime.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.unitset.RevisedDefaultScope;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the sets with an old default that gives clients wrong results or lets anyone in. UPM can't
 * change it without breaking clients, so the set's spec must state a value. Has no side effects.
 */
final class UnstatedChoices {
  private static final Set<String> DEFAULTS = Set.of("SessionPooling", "RequireLogin");

  private final UnitSet set;
  private final Engine engine;

  /** The database whose {@code spec.proxy} declares the set. */
  private final Optional<UnitSet> database;

  private UnstatedChoices(UnitSet set, Engine engine, Optional<UnitSet> database) {
    this.set = set;
    this.engine = engine;
    this.database = database;
  }

  static List<UpgradeObstacle> in(List<UnitSet> sets, EngineRegistry bundled) {
    Map<String, UnitSet> withProxy =
        sets.stream()
            .filter(set -> set.getSpec().proxy() != null)
            .collect(Collectors.toMap(set -> set.getMetadata().getUid(), set -> set));
    return sets.stream()
        .flatMap(set ->
            bundled.find(set.getSpec().type()).stream()
                .flatMap(engine ->
                    new UnstatedChoices(
                            set,
                            engine,
                            Owners.controllerOf(set).map(owner -> withProxy.get(owner.getUid())))
                        .find()))
        .toList();
  }

  private Stream<UpgradeObstacle> find() {
    return engine.revisedDefaults().stream()
        .filter(row -> DEFAULTS.contains(row.name()) && !isKnownToRuntime(row) && isOmitted(row))
        .map(this::describe);
  }

  /**
   * From then on, status and alerts report it. A later change of the chart must not wait for it.
   */
  private boolean isKnownToRuntime(RevisedDefault row) {
    return set.recordedDefaults().orElse(DefaultsStatus.NONE).safety().contains(row.name())
        || DefaultsAdoption.rows(set).stream().anyMatch(one -> one.name().equals(row.name()));
  }

  /** The runtime may not have copied a database's {@code spec.proxy} to the proxy yet. */
  private boolean isOmitted(RevisedDefault row) {
    Map<String, JsonNode> parameters =
        database
            .map(owner -> owner.getSpec().proxy())
            .map(proxy -> proxy.parameters())
            .orElse(set.getSpec().parameters());
    UnitSet declared = set.copyWith(set.effectiveSpec().toBuilder().parameters(parameters).build());
    return !new RevisedDefaultScope(declared, engine, List.of())
        .omittedOf(row.parameters())
        .isEmpty();
  }

  private UpgradeObstacle describe(RevisedDefault row) {
    var catalog = engine.parameters(engine.supportedVersion(set.effectiveSpec()).orElseThrow());
    Map<String, String> current =
        row.parameters().keySet().stream()
            .collect(
                Collectors.toMap(
                    name -> name, name -> catalog.find(name).orElseThrow().defaultValue()));
    return UpgradeObstacle.of(
        set,
        row.risk() + " Its spec must state whether that stays so.",
        "To change it, run this command. %s\n  %s\nTo keep it, run:\n  %s"
            .formatted(row.description(), patchCommand(row.parameters()), patchCommand(current)));
  }

  private String patchCommand(Map<String, String> values) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    values.forEach(
        patch.withObject(database.isPresent() ? "/spec/proxy/parameters" : "/spec/parameters")
            ::put);
    return "kubectl patch unitset %s -n %s --type merge --patch '%s'"
        .formatted(
            database.orElse(set).getMetadata().getName(), set.getMetadata().getNamespace(), patch);
  }
}
