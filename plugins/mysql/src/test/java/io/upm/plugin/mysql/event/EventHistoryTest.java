package io.upm.plugin.mysql.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * A user creates, enables and disables events, while the source changes at random times. The events
 * that the user left enabled must run on the source, and no others may run.
 */
class EventHistoryTest {
  private static final int HISTORIES = 1000;
  private static final int CHANGES = 30;
  private static final List<String> EVENTS = List.of("shop.a", "shop.b", "shop.c");

  /** The status of an event on one server. {@code LEFT} stands for REPLICA_SIDE_DISABLED. */
  private enum Status {
    ENABLED,
    DISABLED,
    LEFT
  }

  @Test
  void whatWasEnabledLastRunsAndNothingElse() {
    for (long seed = 0; seed < HISTORIES; seed++) {
      new History(seed).run();
    }
  }

  private static final class History {
    private final Random random;
    private final List<String> log = new ArrayList<>();
    private final Map<String, Map<String, Status>> servers = new HashMap<>();
    private final Map<String, Boolean> wishes = new TreeMap<>();

    /** The unreachable servers. */
    private final Set<String> away = new HashSet<>();

    /** Whether agents die before they have processed all events. */
    private boolean interrupted;

    private String source = "x";
    private Memory memory = Memory.EMPTY;
    private Instant now = Instant.EPOCH.plus(Duration.ofDays(1));

    History(long seed) {
      this.random = new Random(seed);
      log.add("seed " + seed);
      List.of("x", "y", "z").forEach(name -> servers.put(name, new TreeMap<>()));
    }

    void run() {
      settle();
      for (int change = 0; change < CHANGES; change++) {
        switch (random.nextInt(5)) {
          case 0 -> {
            takeOver(true);
            settle();
          }
          case 1 -> {
            settle();
            takeOver(false);
            settle();
          }
          case 2 -> {
            settle();
            interrupted = true;
            takeOver(random.nextBoolean());
            reconcile(random.nextInt(5));
            interrupted = false;
            takeOver(random.nextBoolean());
            settle();
          }
          default -> alter(EVENTS.get(random.nextInt(EVENTS.size())), random.nextBoolean());
        }
        if (random.nextBoolean()) {
          settle();
          assertDesiredStates();
        }
      }
    }

    private void assertDesiredStates() {
      Map<String, Boolean> running = new TreeMap<>();
      events().forEach((name, status) -> running.put(name, status == Status.ENABLED));
      assertThat(running).as(() -> log + " " + servers).isEqualTo(wishes);
    }

    private Map<String, Status> events() {
      return servers.getOrDefault(source, Map.of());
    }

    private void alter(String event, boolean enabled) {
      log.add("%s %s on %s".formatted(enabled ? "enable" : "disable", event, source));
      wishes.put(event, enabled);
      write(event, enabled);
    }

    private void write(String event, boolean enabled) {
      servers.forEach((name, events) ->
          events.put(
              event,
              !name.equals(source) ? Status.LEFT : enabled ? Status.ENABLED : Status.DISABLED));
    }

    /**
     * @param planned whether the old source stays reachable, as in a switchover
     */
    private void takeOver(boolean planned) {
      List<String> others = servers.keySet().stream().filter(name -> !name.equals(source)).toList();
      String next = others.get(random.nextInt(others.size()));
      log.add("%s takes over from %s, planned %s".formatted(next, source, planned));
      if (!planned) {
        away.add(source);
      }
      away.remove(next);
      source = next;
    }

    /** Reconciles for at most ten minutes, and then makes all servers reachable again. */
    private void settle() {
      reconcile(100);
      away.clear();
    }

    private void reconcile(int most) {
      for (int pass = 0; pass < most; pass++) {
        now = now.plusSeconds(6);
        Decision decision = new EventFailover(memory, now, source, seen()).next().orElse(null);
        if (decision instanceof Remember remember) {
          memory = remember.memory();
        } else if (decision instanceof Call call) {
          enable(call);
        } else if (!events().containsValue(Status.LEFT)) {
          return;
        }
      }
    }

    private ReportedEvents seen() {
      return new ReportedEvents(
          source, events().containsValue(Status.LEFT), EventNames.joined(disabled(events())));
    }

    private static Set<String> disabled(Map<String, Status> events) {
      return events.entrySet().stream()
          .filter(event -> event.getValue() != Status.ENABLED)
          .map(Map.Entry::getKey)
          .collect(Collectors.toSet());
    }

    /** Simulates {@link EnableEvents}. */
    private void enable(Call call) {
      assertThat(call.node()).isEqualTo(source);
      Map<String, String> parameters = call.parameters();
      Set<String> disabled =
          asked(parameters.getOrDefault("formerUuid", ""))
              .orElseGet(() -> EventNames.split(parameters.getOrDefault("disabled", "")));
      int most = interrupted ? random.nextInt(EVENTS.size() + 1) : EVENTS.size();
      Map.copyOf(events()).entrySet().stream()
          .filter(event -> event.getValue() == Status.LEFT)
          .map(Map.Entry::getKey)
          .sorted()
          .limit(most)
          .forEach(name -> write(name, !disabled.contains(name)));
    }

    /** Simulates {@link PreviousSourceEvents}. */
    private Optional<Set<String>> asked(String server) {
      Map<String, Status> events = servers.getOrDefault(server, Map.of());
      return away.contains(server) || events.containsValue(Status.LEFT)
          ? Optional.empty()
          : Optional.of(disabled(events));
    }
  }
}
