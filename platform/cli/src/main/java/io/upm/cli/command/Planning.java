package io.upm.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Names;
import io.upm.api.ObjectLimits;
import io.upm.api.SizeLimits;
import io.upm.api.UnitSet;
import io.upm.api.VersionSkewModule;
import io.upm.cli.command.ManifestFile.Manifest;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.text.PlanText;
import io.upm.cli.text.Style;
import io.upm.operations.Fields;
import io.upm.operations.plan.FieldChanges;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.DryRun;
import io.upm.runtime.plan.PlanInput;
import io.upm.runtime.plan.PlanReader;
import io.upm.runtime.plan.SetForecast;
import io.upm.runtime.plan.WorkDirectories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The shared implementation of {@code upm plan -f} and {@code upm explain -f}. */
public final class Planning {
  /** The output formats. */
  public enum Format {
    TEXT,
    JSON,
    YAML
  }

  public static final String PLUGINS = "/opt/upm/plugins";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();

  @Option(
      names = {"-f", "--filename"},
      paramLabel = "FILE",
      description = "File with manifests, or - for standard input. Can be repeated.")
  private List<String> files = List.of();

  @Option(
      names = "--plugins",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:UPM_PLUGIN_DIRECTORY:-" + PLUGINS + "}",
      description =
          "Directory with the runtime's plugins. Default: the variable"
              + " UPM_PLUGIN_DIRECTORY, or else "
              + PLUGINS
              + ".")
  private Path plugins;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), json or yaml.")
  private Format output = Format.TEXT;

  boolean hasFiles() {
    return !files.isEmpty();
  }

  Connection connection() {
    return connection;
  }

  Path plugins() {
    return plugins;
  }

  Format output() {
    return output;
  }

  int run() throws IOException {
    if (files.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(), "Missing required option: '--filename=FILE'");
    }
    try (KubernetesClient client = connection.open()) {
      return run(client, manifests());
    }
  }

  private int run(KubernetesClient client, List<Manifest> manifests) throws IOException {
    Path work = Files.createTempDirectory("upm-plan");
    try (var directory = new PluginDirectory(plugins, work, PlanReader.overrides(client))) {
      var view = new PlanView(plans(client, directory, manifests));
      print(view);
      if (view.hasProblems()) {
        return ExitCodes.FAILURE;
      }
      return view.hasChanges() ? ExitCodes.CHANGES : ExitCodes.OK;
    } finally {
      WorkDirectories.delete(work);
    }
  }

  private List<Manifest> manifests() {
    var manifests = new ArrayList<Manifest>();
    for (String file : files) {
      String text = InputFiles.readManifests(file, ExitCodes.FAILURE);
      manifests.addAll(ManifestFile.read(InputFiles.describe(file), text));
    }
    if (manifests.isEmpty()) {
      throw new CliException(ExitCodes.FAILURE, "no manifest was found in " + files);
    }
    return manifests;
  }

  /** UnitSets are planned last, so that they see the Secrets and ConfigMaps of the same files. */
  private List<ObjectPlan> plans(
      KubernetesClient client, PluginDirectory directory, List<Manifest> manifests) {
    var planned = new PlannedObjects();
    var plans = new ArrayList<Supplier<ObjectPlan>>();
    for (Manifest manifest : manifests) {
      KnownKinds.require(client, manifest);
      HasMetadata object = manifest.object();
      if (object.getMetadata().getNamespace() == null) {
        object.getMetadata().setNamespace(connection.namespace(client));
      }
      try {
        DryRun.Result result = new DryRun(client).run(object);
        planned.add(result);
        plans.add(() ->
            plan(
                new PlanReader(client, directory, planned.references()),
                directory,
                object,
                result));
      } catch (KubernetesClientException e) {
        if (e.getStatus() == null || e.getStatus().getMessage() == null || e.getCode() == 403) {
          throw e;
        }
        ObjectPlan plan =
            e.getCode() == 404 && planned.createsNamespace(object.getMetadata().getNamespace())
                ? unchecked(object)
                : rejected(object, e.getStatus().getMessage());
        plans.add(() -> plan);
      }
    }
    return plans.stream().map(Supplier::get).toList();
  }

  private ObjectPlan plan(
      PlanReader reader, PluginDirectory directory, HasMetadata manifest, DryRun.Result result) {
    // The webhook has not checked the dry run if the runtime is down.
    Optional<ObjectLimits.Excess> excess =
        result.after().path("apiVersion").asText().contains(Names.GROUP + "/")
            ? ObjectLimits.firstExcess(result.after())
                .or(() ->
                    SizeLimits.firstExcess(
                        result.after(), result.before().orElse(MissingNode.getInstance())))
            : Optional.empty();
    if (excess.isPresent()) {
      return rejected(
          manifest, "%s exceeds a limit: %s".formatted(excess.get().field(), excess.get().limit()));
    }
    List<FieldChange> fields =
        result
            .before()
            .map(before -> FieldChanges.between(before, result.after()))
            .orElse(List.of());
    Verb verb =
        result.before().isEmpty() ? Verb.CREATE : fields.isEmpty() ? Verb.NOTHING : Verb.CHANGE;
    if (!manifest.getKind().equals("UnitSet") || verb == Verb.NOTHING) {
      return new ObjectPlan(
          manifest.getKind(),
          Objects.requireNonNullElse(manifest.getMetadata().getNamespace(), ""),
          manifest.getMetadata().getName(),
          verb,
          fields,
          List.of(),
          List.of(),
          List.of(),
          List.of());
    }
    return planUnitSet(reader, directory, result.after(), new Change(verb, fields));
  }

  private record Change(Verb verb, List<FieldChange> fields) {}

  private ObjectPlan planUnitSet(
      PlanReader reader, PluginDirectory directory, JsonNode after, Change change) {
    UnitSet desired = VersionSkewModule.serialization().convertValue(after, UnitSet.class);
    desired
        .whyUnreadable()
        .ifPresent(cause -> {
          throw new CliException(
              ExitCodes.FAILURE,
              desired.blockingValues().isEmpty()
                  ? cause
                  : cause + " To plan it, upgrade this tool.");
        });
    if (directory.find(desired.getSpec().type()).isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "no plugin for \"%s\" was found in %s. Set --plugins to the directory with the"
                  .formatted(desired.getSpec().type(), plugins)
              + " runtime's plugins.");
    }
    PlanInput input = reader.read(desired);
    warnIfPluginDiffers(input);
    return new SetForecast(input).plan(change.verb(), change.fields());
  }

  /** The API server can't dry-run an object in a namespace that doesn't exist yet. */
  private static ObjectPlan unchecked(HasMetadata manifest) {
    String namespace = manifest.getMetadata().getNamespace();
    return new ObjectPlan(
        manifest.getKind(),
        namespace,
        manifest.getMetadata().getName(),
        Verb.CREATE,
        List.of(),
        List.of(),
        List.of("it can't be checked until namespace %s exists".formatted(namespace)),
        List.of(),
        List.of());
  }

  private static ObjectPlan rejected(HasMetadata manifest, String reason) {
    return new ObjectPlan(
        manifest.getKind(),
        Objects.requireNonNullElse(manifest.getMetadata().getNamespace(), ""),
        manifest.getMetadata().getName(),
        Verb.NOTHING,
        List.of(),
        List.of(reason),
        List.of(),
        List.of(),
        List.of());
  }

  /** The plan is only accurate if the tool uses the same plugin version as the runtime. */
  private void warnIfPluginDiffers(PlanInput input) {
    PrintWriter err = spec.commandLine().getErr();
    input
        .engine()
        .map(engine -> engine.plugin().version())
        .ifPresent(localVersion ->
            input.units().stream()
                .map(unit -> unit.getStatus())
                .filter(status -> status != null && status.agent() != null)
                .map(status -> Fields.text(status.agent().plugin()))
                .filter(
                    unitVersion -> !unitVersion.isEmpty() && !unitVersion.endsWith(localVersion))
                .findFirst()
                .ifPresent(unitVersion ->
                    err.printf(
                        "upm: the units use plugin %s, but this tool uses %s, so the actual"
                            + " configuration may differ%n",
                        unitVersion, localVersion)));
    err.flush();
  }

  private void print(PlanView view) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        switch (output) {
          case TEXT -> PlanText.render(view, Style.detect());
          case JSON -> StatusCommand.json(view);
          case YAML -> Serialization.asYaml(view);
        });
    out.flush();
  }
}
