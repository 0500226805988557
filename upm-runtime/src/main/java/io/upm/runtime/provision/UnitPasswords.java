package io.upm.runtime.provision;

import io.upm.records.standby.PasswordQuery;
import io.upm.records.standby.PasswordQueryCodec;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a {@link PasswordQuery} to agents. */
record UnitPasswords(Agents agents) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Logger LOG = LoggerFactory.getLogger(UnitPasswords.class);

  boolean answersQueries(UnitKey unit) {
    return announcement(unit).orElse(false);
  }

  /**
   * Whether a unit is known not to answer, because it archives no logs, or its engine can't compare
   * passwords.
   */
  boolean lacksQueries(UnitKey unit) {
    return !announcement(unit).orElse(true);
  }

  /** Returns the answer of the unit with the newest data. */
  Optional<PasswordQuery.Answer> ask(Collection<UnitKey> units, PasswordQuery query) {
    return units.stream()
        .filter(this::answersQueries)
        .sorted(Comparator.comparing(UnitKey::name))
        .flatMap(unit -> PasswordQueryCodec.decodeAnswer(send(unit, query)).stream())
        .max(Comparator.comparing(PasswordQuery.Answer::dataUntil));
  }

  private Optional<Boolean> announcement(UnitKey unit) {
    return agents
        .view(unit)
        .filter(AgentView::ready)
        .flatMap(AgentView::report)
        .map(report -> PasswordQueryCodec.isAnnouncedIn(report.health()));
  }

  private Map<String, String> send(UnitKey unit, PasswordQuery query) {
    var call = new FutureTask<>(() -> agents.control(unit, PasswordQueryCodec.encode(query)));
    Thread.startVirtualThread(call);
    try {
      return call.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "{} has not answered about the password of {}: {}", unit, query.user(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    call.cancel(/* mayInterruptIfRunning= */ true);
    return Map.of();
  }
}
