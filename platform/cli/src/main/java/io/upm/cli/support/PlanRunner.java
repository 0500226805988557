package io.upm.cli.support;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.operations.DurationText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.Poller;
import io.upm.operations.planner.ObjectWrite;
import io.upm.operations.planner.OperationPlan;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Presents a planner's result, sends its writes, and waits for their effect. */
public final class PlanRunner {

  private final NamespaceReader cluster;
  private final CommandSpec command;
  private final Set<String> shown = new HashSet<>();

  public PlanRunner(KubernetesClient client, String namespace, CommandSpec command) {
    this.cluster = new NamespaceReader(client, namespace);
    this.command = command;
  }

  public NamespaceReader cluster() {
    return cluster;
  }

  /**
   * Prints each warning, risk and refusal once. After a refusal it asks, if anything would change.
   *
   * @throws CliException if the user declines, or can't be asked
   */
  public void present(OperationPlan... plans) {
    if (preview(plans)) {
      confirm("Go ahead anyway?", plans);
    }
  }

  /** Prints each warning, risk and refusal once, and returns whether there was a new refusal. */
  public boolean preview(OperationPlan... plans) {
    boolean refused = false;
    for (OperationPlan plan : plans) {
      plan.warnings().forEach(warning -> show("Warning: " + warning));
      plan.risks().forEach(risk -> show("Risk: " + risk.message()));
    }
    for (OperationPlan plan : plans) {
      for (OperationPlan.Refusal refusal : plan.refusals()) {
        refused |= show("Warning: " + refusal.message());
      }
    }
    return refused;
  }

  /** Like {@link #present}, but asks even without a refusal. */
  public void confirm(String question, OperationPlan... plans) {
    preview(plans);
    if (!Stream.of(plans).allMatch(OperationPlan::changesNothing)
        && !command.commandLine().getParseResult().matchedOptionValue("--yes", false)) {
      Confirmation.askYes(command, Printable.line(question));
    }
  }

  private boolean show(String line) {
    boolean isNew = shown.add(line);
    if (isNew) {
      command
          .commandLine()
          .getErr()
          .println(Printable.line(SuggestedCommands.inContext(command.commandLine(), line)));
      command.commandLine().getErr().flush();
    }
    return isNew;
  }

  /** Presents the plan, and sends all its writes. */
  public void run(OperationPlan plan) {
    present(plan);
    plan.writes().forEach(this::send);
  }

  /** Runs a plan that creates one object, and returns that. */
  public <T> T create(OperationPlan plan, Class<T> type) {
    present(plan);
    return cluster
        .client()
        .getKubernetesSerialization()
        .convertValue(create(plan.writes().getFirst()), type);
  }

  private GenericKubernetesResource create(ObjectWrite write) {
    var manifest = new JsonMapper().convertValue(write.body(), GenericKubernetesResource.class);
    return cluster
        .client()
        .genericKubernetesResources(write.type())
        .inNamespace(write.namespace())
        .resource(manifest)
        .fieldValidation(FieldValidateable.Validation.STRICT)
        .create();
  }

  public void send(ObjectWrite write) {
    var patch = new PatchContext.Builder().withFieldManager(Patches.FIELD_MANAGER);
    switch (write.verb()) {
      case CREATE -> create(write);
      case MERGE -> patch(write, patch.withPatchType(PatchType.JSON_MERGE));
      case EDIT -> patch(write, patch.withPatchType(PatchType.JSON).withFieldValidation("Strict"));
      case DELETE -> delete(write);
    }
  }

  /** Has the API server and its webhooks validate a merge patch, without storing it. */
  public void sendAsDryRun(ObjectWrite write) {
    patch(
        write,
        new PatchContext.Builder()
            .withFieldManager(Patches.FIELD_MANAGER)
            .withPatchType(PatchType.JSON_MERGE)
            .withDryRun(List.of("All")));
  }

  /** Sends a merge patch with fields that an older CRD would drop silently. */
  public void sendNewFields(ObjectWrite write) {
    try {
      patch(
          write,
          new PatchContext.Builder()
              .withFieldManager(Patches.FIELD_MANAGER)
              .withPatchType(PatchType.JSON_MERGE)
              .withFieldValidation("Strict"));
    } catch (KubernetesClientException e) {
      if (!String.valueOf(e.getMessage()).contains("unknown field")) {
        throw e;
      }
      throw new CliException(
          ExitCodes.FAILURE,
          "nothing was changed, because this cluster's CRD of %s lacks a field of %s. Upgrade UPM and its CRDs first."
              .formatted(write.kind(), write.body()));
    }
  }

  private void patch(ObjectWrite write, PatchContext.Builder how) {
    try {
      cluster
          .client()
          .genericKubernetesResources(write.type())
          .inNamespace(write.namespace())
          .withName(write.name())
          .patch(how.build(), write.body().toString());
    } catch (KubernetesClientException e) {
      if (write.verb() == ObjectWrite.Verb.EDIT
          && String.valueOf(e.getMessage()).contains("unknown field")) {
        String operation =
            switch (command.name()) {
              case "promote" -> "promotion. To change the primary, use upm switchover";
              case "fence", "unfence" -> "fencing";
              default -> command.name();
            };
        throw new CliException(ExitCodes.FAILURE, write.kind() + " doesn't support " + operation);
      }
      throw e;
    }
  }

  /** The client's own deletion can't have a UID as its precondition. */
  private void delete(ObjectWrite write) {
    String api = (write.apiVersion().contains("/") ? "/apis/" : "/api/") + write.apiVersion();
    try {
      cluster
          .client()
          .raw(
              String.join(
                  "/",
                  api,
                  "namespaces",
                  write.namespace(),
                  write.type().getPlural(),
                  write.name()),
              "DELETE",
              write.body().toString());
    } catch (KubernetesClientException e) {
      // A Pod that has been replaced needs no further restart.
      boolean replaced =
          e.getCode() == HttpURLConnection.HTTP_CONFLICT && write.kind().equals("Pod");
      if (!replaced && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /**
   * Polls until the check is done, and prints its progress.
   *
   * @param checkCommand the command that shows the state after a timeout
   * @throws CliException if the timeout expires
   */
  public <T> T await(Duration timeout, String checkCommand, Supplier<Poller.Result<T>> check)
      throws InterruptedException {
    try (var changes = new ChangeSignal(cluster.client(), cluster.namespace())) {
      return await(changes, timeout, checkCommand, check);
    }
  }

  /** Waits for something that changes no Unit or UnitSet of this namespace. */
  public <T> T await(
      Poller.Pause pause, Duration timeout, String checkCommand, Supplier<Poller.Result<T>> check)
      throws InterruptedException {
    return await(new Poller(pause, command.commandLine().getErr()), timeout, checkCommand, check);
  }

  /** Waits with a poller that prints its progress elsewhere. */
  public <T> T await(
      Poller poller, Duration timeout, String checkCommand, Supplier<Poller.Result<T>> check)
      throws InterruptedException {
    Poller.Result<T> result = poller.pollUntilDone(timeout, check);
    if (!result.done()) {
      throw new CliException(
          ExitCodes.FAILURE,
          "timed out after %s. The operation continues; to check it, run: %s -n %s"
              .formatted(
                  DurationText.format(command.findOption("--timeout").<Duration>getValue()),
                  checkCommand,
                  cluster.namespace()));
    }
    return result.value();
  }

  public void print(String line) {
    command
        .commandLine()
        .getOut()
        .println(SuggestedCommands.inContext(command.commandLine(), line));
    command.commandLine().getOut().flush();
  }
}
