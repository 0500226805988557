package io.upm.runtime.topology;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.CircuitBreaker;
import io.upm.runtime.topology.TopologyCrossCheck.Verdict;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.spi.PluginException;
import io.upm.spi.topology.NodeReport;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link TopologyCrossCheck} for one topology object, and reports its verdicts to
 * the plugin's circuit breaker. Not thread-safe.
 */
final class TopologyProbation {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyProbation.class);

  private final TopologyDependencies dependencies;
  private final Observer observer;
  private final TopologyCrossCheck crossCheck = new TopologyCrossCheck();
  private @Nullable PluginKey judged;

  /** Observes and decides without changing anything. */
  interface Observer {
    ReconcileResult observe(ReconcileContext context) throws InterruptedException;
  }

  TopologyProbation(TopologyDependencies dependencies, Observer observer) {
    this.dependencies = dependencies;
    this.observer = observer;
  }

  /** Returns whether the result may be acted on. */
  boolean accepts(ReconcileContext context, ReconcileResult result) throws InterruptedException {
    TopologyOutcome outcome = TopologyOutcome.of(result, context.memory());
    Verdict verdict =
        crossCheckOf(context)
            .judge(
                outcome,
                last -> observeWithFallback(context, last),
                dependencies.clock().instant());
    if (dependencies.catalog().isReplaced(context.topology())) {
      // A rollback has just ended the probation, so this result may not have been compared.
      throw new PluginDrainedException(context.topology().plugin(), "decide");
    }
    report(context, verdict, outcome.description());
    return verdict == Verdict.ACCEPT || verdict == Verdict.ACCEPT_IN_DOUBT;
  }

  void onFailure(ReconcileContext context, RuntimeException failure) throws InterruptedException {
    if (failure instanceof PluginFault fault && !fault.key().equals(context.topology().plugin())) {
      return;
    }
    report(
        context,
        crossCheckOf(context).judgeFailure(failure, last -> observeWithFallback(context, last)),
        String.valueOf(failure.getMessage()));
  }

  private TopologyCrossCheck crossCheckOf(ReconcileContext context) {
    if (!context.topology().plugin().equals(judged)) {
      judged = context.topology().plugin();
      crossCheck.onOtherVersion();
    }
    return crossCheck;
  }

  private static void report(ReconcileContext context, Verdict verdict, String description) {
    CircuitBreaker breaker = context.topology().engine().breaker();
    if (verdict == Verdict.REJECT_VERSION) {
      breaker.recordWrongResult(
          "%s %s works only with the previous version: %s"
              .formatted(context.topology().kind().name(), context.object().key(), description));
    } else if (verdict != Verdict.ACCEPT) {
      breaker.recordDoubt();
    }
  }

  /**
   * An operation in progress, and a failure that an agent confirms, never wait for a comparison.
   */
  private Optional<TopologyOutcome> observeWithFallback(
      ReconcileContext context, TopologyOutcome last) throws InterruptedException {
    if (!dependencies.catalog().isOnProbation(context.topology())
        || context.memory().intent().isPresent()
        || (last.plan() != TopologyOutcome.Plan.NOTHING
            && !last.routes().containsValue(NodeReport.Route.READWRITE))
        || last.routes().keySet().stream()
            .anyMatch(node -> isUnitDown(context.object().namespace(), node))) {
      return Optional.empty();
    }
    try {
      Optional<ManagedTopology> previous =
          dependencies.catalog().fallback(context.topology(), context.object().spec());
      return previous.isEmpty()
          ? Optional.empty()
          : Optional.of(
              TopologyOutcome.of(
                  observer.observe(
                      new ReconcileContext(context.object(), previous.get(), context.memory())),
                  context.memory()));
    } catch (InvalidSpecException | PluginException | PluginFault e) {
      LOG.info(
          "topology {}: the previous plugin version fails too: {}",
          context.object().key(),
          e.getMessage());
      return Optional.empty();
    }
  }

  private boolean isUnitDown(String namespace, String node) {
    return dependencies.caches().hasUnit(namespace, node)
        && dependencies
            .agents()
            .view(new UnitKey(namespace, node))
            .filter(AgentView::ready)
            .isEmpty();
  }
}
