package io.upm.example.etcd;

import module java.base;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.spi.action.*;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.instance.*;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/** The actions that save a snapshot to a file on the data volume, and restore it. */
record EtcdSnapshots(
    ActionDescriptor<Parameters> descriptor,
    String description,
    BiFunction<ActionContext, Path, ActionResult> work)
    implements AgentAction<EtcdSnapshots.Parameters> {
  /** Stands in for the cluster id after a restore, until the server reports its new id. */
  static final String RESTORED = "restored";

  /** The parameters of both actions. */
  record Parameters(
      @JsonPropertyDescription("The name of the snapshot, such as before-upgrade.")
          @NotNull
          @Pattern(
              regexp = "[a-z0-9][a-z0-9-]{0,62}",
              message = "lower-case letters, digits and dashes")
          String name) {}

  static final EtcdSnapshots SAVE =
      new EtcdSnapshots(
          new ActionDescriptor<>("snapshot", Parameters.class, false, Engine.RUNNING, false),
          "Saves a snapshot of this member to a file on its volume.",
          EtcdSnapshots::save);

  static final EtcdSnapshots RESTORE =
      new EtcdSnapshots(
          new ActionDescriptor<>("restore", Parameters.class, true, Engine.STOPPED, false),
          "Replaces the data with a snapshot. Restore the same snapshot on every unit"
              + " to get a new cluster.",
          EtcdSnapshots::restore);

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return work.apply(
        context, EtcdFiles.of(context.instance()).snapshots().resolve(parameters.name() + ".db"));
  }

  private static ActionResult save(ActionContext context, Path file) {
    FileWork.run(
        file.getParent() + " can't be created", () -> Files.createDirectories(file.getParent()));
    new EtcdTools(context).save(file);
    return new ActionResult("saved " + file, Map.of("file", file.toString()));
  }

  private static ActionResult restore(ActionContext context, Path file) {
    EtcdFiles files = EtcdFiles.of(context.instance());
    long bytes = FileWork.get("the snapshot can't be read", () -> Files.size(file));
    ActionResult result =
        files
            .exchange()
            .replace(
                DataExchange.REPLACED,
                bytes,
                InstantSource.system(),
                (restored, staging) -> {
                  new EtcdTools(context).restore(file, restored, file.getFileName().toString());
                  return new ActionResult("restored " + file, Map.of());
                });
    files.writeClusterId(RESTORED);
    return result;
  }
}
