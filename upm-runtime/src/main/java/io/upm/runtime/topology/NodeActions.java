package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.GrpcCall;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.Events.Note;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.WaitFor;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs actions in the Pods of a topology's nodes, each as a GrpcCall, and tracks their progress.
 */
final class NodeActions {
  private static final String FIELD_MANAGER = "upm-topology-calls";

  private final TopologyDependencies dependencies;
  private final Applier applier;

  NodeActions(TopologyDependencies dependencies) {
    this.dependencies = dependencies;
    this.applier = new Applier(dependencies.client(), FIELD_MANAGER);
  }

  /**
   * Creates, cancels and deletes a topology object's GrpcCalls after an observation. What the
   * plugin itself waits for takes precedence over a running call.
   *
   * @return the result with an adjusted decision: never a call, and a wait for a running call if
   *     there is nothing else to do
   */
  ReconcileResult reconcileCalls(ReconcileContext context, ReconcileResult result) {
    var calls = new NodeCalls(context.object().raw(), context.memory().epoch());
    List<GrpcCall> existing = dependencies.caches().calls(context.object().raw());
    calls.outdatedCalls(existing).forEach(this::cancel);
    return switch (result.decision()) {
      case Decision.Call requested ->
          result.withDecision(
              ensureCall(context, result, calls.call(requested, engine(context)), requested));
      case Decision.Nothing nothing -> {
        calls.nextToPrune(existing).ifPresent(this::delete);
        yield NodeCalls.waitForUnfinished(existing, now()).map(result::withDecision).orElse(result);
      }
      case WaitFor awaited -> result;
      case Decision.Perform perform -> result;
      case Decision.Remember remember -> result;
    };
  }

  private WaitFor ensureCall(
      ReconcileContext context, ReconcileResult result, GrpcCall call, Decision.Call requested) {
    if (!result.managedNodeNames().contains(requested.node())) {
      return new WaitFor(
          "you have fixed %s by hand: %s".formatted(requested.node(), requested.reason()),
          now().plus(RequeuePolicy.IDLE_INTERVAL),
          "do it yourself, because the node has no agent that could run \"%s\""
              .formatted(requested.action()));
    }
    Optional<GrpcCall> equivalent =
        NodeCalls.findEquivalent(dependencies.caches().calls(context.object().raw()), call);
    if (equivalent.isEmpty() && applier.create(call)) {
      var note =
          new Note(
              false,
              // Numbers at the end only make the purpose unique, and would give each Event its
              // own reason.
              TopologyConditions.camelCase(
                  requested.purpose().replaceFirst("-[a-f]*\\d[-\\da-f]*$", "")),
              "%s: %s: GrpcCall %s"
                  .formatted(requested.node(), requested.reason(), call.getMetadata().getName()));
      dependencies.events().publish(context.object().raw(), List.of(note), now());
    }
    return NodeCalls.waitFor(equivalent.orElse(call), now());
  }

  private void delete(GrpcCall call) {
    dependencies.client().resource(call).delete();
  }

  private void cancel(GrpcCall call) {
    dependencies
        .client()
        .resources(GrpcCall.class)
        .inNamespace(call.getMetadata().getNamespace())
        .withName(call.getMetadata().getName())
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"cancel\": true}}");
  }

  private static String engine(ReconcileContext context) {
    return context.topology().engine().descriptor().engine();
  }

  private Instant now() {
    return dependencies.clock().instant();
  }
}
