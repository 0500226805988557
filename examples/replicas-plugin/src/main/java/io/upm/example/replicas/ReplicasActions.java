package io.upm.example.replicas;

import module java.base;

import io.upm.spi.PluginException;
import io.upm.spi.action.*;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.instance.Peer;

/**
 * The actions that {@link Replicas} calls in the agents. Each checks the state again first, because
 * the observation behind the decision may be a second old.
 */
record ReplicasActions(
    ActionDescriptor<ReplicasActions.Parameters> descriptor,
    String description,
    BiFunction<Parameters, ActionContext, String> work)
    implements AgentAction<ReplicasActions.Parameters> {
  /**
   * The parameters of the actions. {@code host} is the other server, if the action involves one.
   */
  record Parameters(Optional<String> host) {}

  private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(30);

  static final ReplicasActions PROMOTE =
      action(
          "promote",
          "Promotes this server to primary, unless another reachable server is writable.",
          (parameters, context) -> {
            for (Peer peer : context.instance().peers()) {
              if (!peer.unit().equals(context.instance().identity().unit())
                  && isWritable(peer.host(), context)) {
                throw PluginException.retryable(peer.unit() + " is writable", null);
              }
            }
            local(context).callOrFail("REPLICAOF", "NO", "ONE");
            return "the server is the primary";
          });

  static final ReplicasActions FOLLOW =
      action(
          "follow",
          "Makes this server a replica of a primary, whose data replace its own.",
          (parameters, context) -> {
            String host = parameters.host().orElseThrow();
            if (!isWritable(host, context)) {
              throw PluginException.retryable(host + " is not a primary", null);
            }
            local(context).callOrFail("REPLICAOF", host, "" + local(context).port());
            return "the server replicates from " + host;
          });

  /**
   * Uses Redis's {@code FAILOVER}, which pauses writes until the replica has caught up, and then
   * swaps the roles.
   */
  static final ReplicasActions HAND_OVER =
      action(
          "hand-over",
          "Switches over from this primary to one of its replicas.",
          (parameters, context) -> {
            String host = parameters.host().orElseThrow();
            local(context)
                .callOrFail(
                    "FAILOVER",
                    "TO",
                    host,
                    "" + local(context).port(),
                    "TIMEOUT",
                    "" + HAND_OVER_TIMEOUT.toMillis());
            while (!context.cancelled()) {
              String state = "";
              try {
                Map<String, String> info = local(context).info();
                if (info.get("role").equals("slave")) {
                  return host + " is the primary";
                }
                state = info.get("master_failover_state");
              } catch (IOException e) {
                // The server will answer again soon, or it restarts without a primary.
              }
              if ("no-failover".equals(state)) {
                throw PluginException.retryable(
                    host + " didn't catch up in time, so this server stays the primary", null);
              }
              LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
            local(context).callOrFail("FAILOVER", "ABORT");
            throw PluginException.user("the switchover was cancelled");
          });

  private static ReplicasActions action(
      String name, String description, BiFunction<Parameters, ActionContext, String> work) {
    return new ReplicasActions(
        new ActionDescriptor<>(name, Parameters.class, name.equals("follow"), Engine.RUNNING, true),
        description,
        work);
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return new ActionResult(work.apply(parameters, context), Map.of());
  }

  private static RedisServer local(ActionContext context) {
    return RedisServer.local(context.instance(), context.accounts());
  }

  private static boolean isWritable(String host, ActionContext context) {
    try {
      return RedisServer.at(host, context.instance(), context.accounts())
          .info()
          .get("role")
          .equals("master");
    } catch (IOException e) {
      return false;
    }
  }
}
