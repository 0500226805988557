package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kafka.engine.BrokerTask;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes a broker's part in each {@link TopicImport} that it has staged, and coordinates a restore
 * on the first broker. A restored broker is ready only when all topics and groups are back.
 */
public final class ImportFollower implements BrokerTask {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration CONNECTION_LIFETIME = Duration.ofMinutes(2);

  /** A recovery whose cleanup has missed this unit leaves its files that long. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private final AgentContext agent;
  private @Nullable Thread worker;
  private boolean isClosed;
  private volatile String awaited = "the broker is online";
  private volatile String failure = "";

  public ImportFollower(AgentContext agent) {
    this.agent = agent;
  }

  @Override
  public Health addTo(Health health, Instance instance) {
    List<StagedImport> imports =
        StagedImport.all(instance).stream().filter(this::needsWork).toList();
    if (!imports.isEmpty() && health.alive()) {
      startUnlessRunning(instance);
    }
    if (imports.stream().noneMatch(StagedImport::isRestore)) {
      return imports.isEmpty() || failure.isEmpty()
          ? health
          : health.withFact(
              Health.ADVICE + "recovery", "This broker can't take part in a recovery: " + failure);
    }
    String reason =
        failure.isEmpty()
            ? "the restore is waiting until " + awaited
            : "the restore can't go on: " + failure;
    return health.ready()
        ? new Health(
            health.alive(),
            /* ready= */ false,
            health.role(),
            reason,
            health.facts(),
            health.gauges())
        : health;
  }

  private boolean needsWork(StagedImport staged) {
    return staged.isComplete() || isAbandoned(staged);
  }

  private boolean isAbandoned(StagedImport staged) {
    long modified = staged.folder().toFile().lastModified();
    return !staged.isRestore()
        && modified > 0
        && Instant.ofEpochMilli(modified).plus(ABANDONED_AFTER).isBefore(agent.clock().instant());
  }

  private synchronized void startUnlessRunning(Instance instance) {
    if (!isClosed && (worker == null || !worker.isAlive())) {
      worker = Thread.ofVirtual().name("topic-import").start(() -> follow(instance));
    }
  }

  /** It ends before its connection does, and the next probe starts it again. */
  private void follow(Instance instance) {
    try (KafkaConnection wire =
        new LocalNode(instance, agent.accounts()).connect(CONNECTION_LIFETIME)) {
      Map<StagedImport, ImportPlan> plans = new HashMap<>();
      while (wire.millisLeft() > CONNECTION_LIFETIME.toMillis() / 2) {
        List<StagedImport> imports =
            StagedImport.all(instance).stream().filter(this::needsWork).toList();
        if (imports.isEmpty()) {
          return;
        }
        List<Signal> signals = new Signals(wire).read();
        for (StagedImport staged : imports) {
          if (isAbandoned(staged)) {
            TopicImport.discard(wire, staged);
          } else {
            step(
                wire,
                new TopicImport(
                    staged, plans.computeIfAbsent(staged, StagedImport::plan), agent.clock()),
                signals);
          }
        }
        failure = "";
        Thread.sleep(
            signals.stream().anyMatch(one -> one.kind() == Signal.Kind.GUARD)
                ? POLL_INTERVAL
                : IDLE_POLL_INTERVAL);
      }
    } catch (PluginException e) {
      failure = String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void step(KafkaConnection wire, TopicImport work, List<Signal> signals) {
    StagedImport staged = work.staged();
    if (!staged.isRestore()) {
      work.answer(wire, signals);
    } else if (signals.stream()
        .noneMatch(one -> one.is(Signal.Kind.RESTORED, work.plan().source()))) {
      throw PluginException.user(
          "the controllers have not begun with this backup. Create the cluster again, with the same spec.restoreFrom in the UnitSets of its controllers and its brokers");
    } else if (signals.stream().noneMatch(one -> one.is(Signal.Kind.GUARD, staged.id()))) {
      TopicImport.discard(wire, staged);
    } else {
      work.answer(wire, signals);
      boolean coordinates = staged.instance().identity().ordinal() == 0;
      awaited =
          coordinates && work.advance(wire) instanceof TopicImport.Waiting(String until)
              ? until
              : "the first unit has created the topics";
    }
  }

  @Override
  public void beforeStart(Instance instance) {
    for (StagedImport staged : StagedImport.all(instance)) {
      FileWork.run("A restored partition can't be moved", staged::takeBackUnused);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (worker != null) {
      worker.interrupt();
    }
  }
}
