package io.upm.runtime.topology;

import io.upm.runtime.topology.routing.RoutePlan;
import io.upm.runtime.topology.routing.Routes;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.spi.topology.Decision;
import java.time.Instant;
import java.util.Collection;

/**
 * Turns the result of a reconciliation into a request for the {@link ServiceRouter}. Has no side
 * effects.
 */
record RoutingRequestFactory(ReconcileContext context, ReconcileResult result) {

  /**
   * Returns the request.
   *
   * @param siblings names of the topology objects of this kind in the namespace
   */
  ServiceRouter.Request request(Collection<String> siblings, boolean lastStepFailed, Instant now) {
    TopologyResource object = context.object();
    var labels = new RoutePlan.Labels(context.topology().kind().labelPrefix(), object.name());
    return new ServiceRouter.Request(
        new TopologyServices(object.raw(), labels, context.topology().ports()),
        result.endpoints(),
        result.managedNodeNames(),
        Routes.of(
            result.report(),
            result.unreachableNodeNames(),
            Routes.intendedPrimary(context.memory(), object.pauseAnnotation().isPresent()),
            isPrimaryChanging()),
        context.memory(),
        result.services(),
        siblings,
        isPrimaryChanging() && !lastStepFailed && !isOverdue(now));
  }

  /** After an intent's deadline, the read-only Service is updated again. */
  private boolean isOverdue(Instant now) {
    return context.memory().intent().filter(intent -> now.isAfter(intent.deadline())).isPresent();
  }

  /** Whether the primary may be about to change. */
  private boolean isPrimaryChanging() {
    boolean acts =
        result.decision() instanceof Decision.Perform
            || result.decision() instanceof Decision.Remember;
    return (acts || context.memory().intent().isPresent())
        && context.object().pauseAnnotation().isEmpty();
  }
}
