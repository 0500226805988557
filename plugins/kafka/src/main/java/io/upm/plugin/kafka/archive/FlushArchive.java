package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.LogArchiveCapability;
import io.upm.spi.instance.AgentContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** Makes all brokers archive what they have committed so far, and waits for the recovery window. */
public record FlushArchive(AgentContext agent) implements LogArchiveCapability {
  private static final Duration TIMEOUT = Duration.ofSeconds(75);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Override
  public boolean isOfferedIn(String mode) {
    return !mode.equals(KafkaEngine.CONTROLLERS);
  }

  @Override
  public ActionResult flush(ActionContext context) {
    Instant target = agent.clock().instant().truncatedTo(ChronoUnit.MILLIS).plusMillis(1);
    ArchiveFolder folder = new ArchivingBroker(context.instance(), agent).openArchive();
    if (ArchiveWindow.read(folder).isEmpty() && folder.lastBackup().isEmpty()) {
      throw PluginException.user(
          "The archive begins with the cluster's first backup, which is not complete yet.");
    }
    Signal request =
        Signal.of(
            Signal.Kind.FLUSH,
            context.instance().identity().unit(),
            target.plus(ArchiveWindow.MARGIN));
    try (KafkaConnection wire = LocalNode.of(context).connect(TIMEOUT.multipliedBy(2))) {
      var signals = new Signals(wire);
      signals.raise(request);
      try {
        Instant until = await(folder, target, context);
        return new ActionResult(
            "The records are archived up to %s.".formatted(until),
            Map.of(CatalogKeys.UNTIL, until.toString()));
      } finally {
        signals.clear(one -> one.is(Signal.Kind.FLUSH, request.subject()));
      }
    }
  }

  private Instant await(ArchiveFolder folder, Instant target, ActionContext context) {
    ActionPause.pause(
        Duration.between(agent.clock().instant(), target.plus(ArchiveWindow.MARGIN)), context);
    while (true) {
      Optional<Instant> until = ArchiveWindow.read(folder).map(ArchiveWindow::until);
      if (until.filter(time -> !time.isBefore(target)).isPresent()) {
        return until.get();
      }
      if (agent.clock().instant().isAfter(target.plus(TIMEOUT))) {
        throw PluginException.retryable(
            "Not all partitions were archived within %d s%s. Check for offline partitions and for the units' warnings with: upm status %s"
                .formatted(
                    TIMEOUT.toSeconds(),
                    until.map(", and the archive ends at %s"::formatted).orElse(""),
                    context.instance().identity().set()),
            null);
      }
      ActionPause.pause(POLL_INTERVAL, context);
    }
  }
}
