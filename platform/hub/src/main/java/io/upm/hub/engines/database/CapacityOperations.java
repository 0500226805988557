package io.upm.hub.engines.database;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineTraits;
import io.upm.api.StorageSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.KnownEngine;
import io.upm.operations.planner.UpgradePlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The operations that change the spec: the number of units, their resources, and the version. */
record CapacityOperations(RequestedSet set) {
  List<SetOperation> all() {
    return List.of(scale(), resize(), upgrade());
  }

  private SetOperation scale() {
    int current = set.spec().units();
    OperationForm form =
        new OperationForm()
            .integer("units", 1, NewSetRequest.MAX_UNITS, "Number of units, including the primary.")
            .required()
            .withDefault(Optional.of(current));
    return operation(
        "scale",
        "Changes the number of units.",
        form,
        fields -> {
          int units =
              fields
                  .integer("units", 1, NewSetRequest.MAX_UNITS)
                  .orElseThrow(() -> fields.missing("units"));
          return change("scale", edit -> edit.units(units))
              .blame("", "parameters.units")
              .describe(
                  "Scale %s from %d to %d units.".formatted(set.name(), current, units),
                  ShellCommand.upm("scale", set.name(), "--units", String.valueOf(units))
                      .in(set.project()));
        });
  }

  private SetOperation resize() {
    JsonNode resources = UserCluster.toJson(set.spec()).path("resources");
    List<String> volumes = set.spec().storages().stream().map(StorageSpec::name).toList();
    OperationForm form =
        new OperationForm()
            .text("memory", "Memory of each unit, such as 4Gi.")
            .withDefault(Optional.ofNullable(resources.at("/limits/memory").textValue()))
            .text("cpu", "CPU request of each unit, such as 2 or 500m.")
            .withDefault(Optional.ofNullable(resources.at("/requests/cpu").textValue()))
            .text("storageSize", "Size of each unit's volume, such as 50Gi. It can only grow.")
            .choice("volume", volumes, "The volume to grow. Defaults to the data volume.")
            .advanced();
    return operation(
        "resize",
        "Changes memory, CPU or the size of a volume.",
        form,
        fields -> {
          Optional<String> memory = NewSetRequest.size(fields, "memory");
          Optional<String> cpu = NewSetRequest.cpu(fields, "cpu");
          Optional<String> size = NewSetRequest.size(fields, "storageSize");
          Optional<String> volume = fields.choice("volume", volumes).filter(_ -> size.isPresent());
          if (memory.isEmpty() && cpu.isEmpty() && size.isEmpty()) {
            throw ApiProblem.invalid(
                fields.path("memory"), "Set at least one of memory, cpu and storageSize.");
          }
          return change(
                  "resize",
                  edit -> {
                    memory.ifPresent(edit::memory);
                    cpu.ifPresent(edit::cpu);
                    size.ifPresent(value -> edit.storageSize(volume, value));
                  })
              .blame("spec.resources", "parameters.memory")
              .blame("spec.resources.requests.cpu", "parameters.cpu")
              .blame("spec.storage", "parameters.storageSize")
              .describe(
                  "Resize %s.".formatted(set.name()),
                  ShellCommand.upm("set", set.name())
                      .option("--memory", memory)
                      .option("--cpu", cpu)
                      .option("--storage-size", size)
                      .option("--volume", volume)
                      .in(set.project()));
        });
  }

  private SetOperation upgrade() {
    String current = set.spec().version();
    OperationForm form =
        new OperationForm()
            .text("version", "The new version of the engine.")
            .required()
            .withDefault(Optional.of(current))
            .with("x-targets", set.knownEngine().map(this::upgradeTargets).orElse(List.of()))
            .text("image", "An image with that version, for a set that has its own image.")
            .advanced()
            .flag(
                "withoutBackup",
                "Starts an irreversible upgrade without the backup that UPM otherwise takes or demands.")
            .advanced();
    return operation(
        "upgrade",
        "Changes the engine's version in a rolling update, with the primary last.",
        form,
        fields -> {
          String version = fields.requiredVersion("version");
          boolean withoutBackup = fields.flag("withoutBackup").orElse(false);
          var planner = new UpgradePlanner(set.planner(), version, fields.text("image"));
          return set.change(PlannedChange.UPGRADE_ACTION)
              .following(
                  withoutBackup
                      ? planner.upgradeWithoutBackup(Instant.now())
                      : planner.upgrade(Instant.now()))
              .takingTime()
              .blame("", "parameters.version")
              .blame("spec.image", "parameters.image")
              .describe(
                  "Upgrade %s from %s to %s.".formatted(set.name(), current, version),
                  ShellCommand.upm("upgrade", set.name(), "--to", version)
                      .option("--image", fields.text("image"))
                      .flag("--yes", withoutBackup)
                      .in(set.project()));
        });
  }

  private List<EngineTraits.UpgradeTarget> upgradeTargets(KnownEngine engine) {
    return engine
        .seriesOf(set.spec())
        .findFirst()
        .flatMap(series -> engine.traits().map(traits -> traits.series().get(series.name())))
        .map(EngineTraits.SeriesTraits::targets)
        .orElse(List.of());
  }

  private PlannedChange change(String id, Consumer<SetEdit> edit) {
    return set.change("operation." + id).following(set.planner().edit(edit)).takingTime();
  }

  private static SetOperation operation(
      String id,
      String description,
      OperationForm form,
      Function<RequestFields, PlannedChange> planner) {
    return new SetOperation(
        id,
        SetOperation.Group.CAPACITY,
        HubPermission.OWN,
        description,
        /* mayLoseData= */ false,
        form,
        Optional.empty(),
        planner);
  }
}
