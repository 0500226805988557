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

  private final Tools tools;
  private final Applier applier;

  NodeActions(Tools tools) {
    this.tools = tools;
    this.applier = new Applier(tools.client(), FIELD_MANAGER);
  }

  /**
   * Creates, cancels and deletes a topology object's GrpcCalls after an observation. What the
   * plugin itself waits for takes precedence over a running call.
   *
   * @return the result with an adjusted decision: never a call, and a wait for a running call if
   *     there is nothing else to do
   */
  Finding follow(Turn turn, Finding finding) {
    var calls = new NodeCalls(turn.object().raw(), turn.memory().epoch());
    List<GrpcCall> known = tools.caches().calls(turn.object().raw());
    calls.outdated(known).forEach(this::cancel);
    return switch (finding.decision()) {
      case Decision.Call wanted ->
          finding.with(have(turn, finding, calls.call(wanted, engine(turn)), wanted));
      case Decision.Nothing nothing -> {
        calls.surplus(known).ifPresent(this::delete);
        yield NodeCalls.underWay(known, now()).map(finding::with).orElse(finding);
      }
      case WaitFor awaited -> finding;
      case Decision.Perform perform -> finding;
      case Decision.Remember remember -> finding;
    };
  }

  private WaitFor have(Turn turn, Finding finding, GrpcCall call, Decision.Call wanted) {
    if (!finding.managed().contains(wanted.node())) {
      return new WaitFor(
          "you have fixed %s by hand: %s".formatted(wanted.node(), wanted.reason()),
          now().plus(Pace.CALM),
          "do it yourself, because the node has no agent that could run \"%s\""
              .formatted(wanted.action()));
    }
    Optional<GrpcCall> there = NodeCalls.same(tools.caches().calls(turn.object().raw()), call);
    if (there.isEmpty() && applier.create(call)) {
      var note =
          new Note(
              false,
              Looks.camelCase(wanted.purpose()),
              "%s: %s: GrpcCall %s"
                  .formatted(wanted.node(), wanted.reason(), call.getMetadata().getName()));
      tools.events().publish(turn.object().raw(), List.of(note), now());
    }
    return NodeCalls.awaited(there.orElse(call), now());
  }

  private void delete(GrpcCall call) {
    tools.client().resource(call).delete();
  }

  private void cancel(GrpcCall call) {
    tools
        .client()
        .resources(GrpcCall.class)
        .inNamespace(call.getMetadata().getNamespace())
        .withName(call.getMetadata().getName())
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"cancel\": true}}");
  }

  private static String engine(Turn turn) {
    return turn.topology().engine().descriptor().engine();
  }

  private Instant now() {
    return tools.clock().instant();
  }
}
