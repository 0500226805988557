package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.spi.topology.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Migrates slots and their keys while clients use them. Every command is idempotent, so an
 * interrupted migration can be repeated from the start.
 */
final class SlotMove {
  /** A slot is migrated completely in one step, and may have many keys. */
  static final Duration LIMIT = Duration.ofSeconds(60);

  /** No further batch starts after this time, so that failovers are observed promptly. */
  private static final Duration ENOUGH = Duration.ofSeconds(3);

  /** Slots are pipelined, because most have few keys and the round trip dominates. */
  private static final int TOGETHER = 16;

  /** The maximum number of keys in one MIGRATE, which blocks both servers. */
  private static final int KEYS = 50;

  /** The target size of one MIGRATE. The server buffers the whole payload before sending it. */
  private static final long ROOM = 16 << 20;

  private static final int MIGRATE_MILLIS = 5000;

  /** Every server accepts arguments shorter than this many bytes. */
  private static final long LARGE = 512 << 10;

  /** Longer key names are truncated in messages. */
  private static final int LONGEST_NAME = 100;

  private final RedisSession from;
  private final RedisSession to;
  private final Step step;
  private final Map<Integer, String> held = new TreeMap<>();
  private int most = KEYS;

  SlotMove(RedisSession from, RedisSession to, Step step) {
    this.from = from;
    this.to = to;
    this.step = step;
  }

  /**
   * Migrates as many slots as the time budget allows.
   *
   * @return the slots that are blocked, with the reasons; some of their keys may have moved, and
   *     clients are redirected to those
   */
  Map<Integer, String> run(Supplier<Instant> clock) throws RedisFailure {
    Instant end = clock.get().plus(ENOUGH);
    Slots left = Slots.parse(step.argument(ClusterSteps.SLOTS));
    most = most(from.info());
    while (!left.isEmpty() && clock.get().isBefore(end)) {
      Slots next = left.first(TOGETHER);
      move(next);
      left = left.minus(next);
    }
    return held;
  }

  /** The number of keys per MIGRATE, based on the server's average key size. */
  static int most(Info info) {
    long size = info.number("used_memory_dataset") / Math.max(1, info.keys());
    return Math.clamp(ROOM / Math.max(1, size), 1, KEYS);
  }

  /**
   * After SETSLOT MIGRATING, the old owner redirects clients for keys that it doesn't have. So it
   * gets no new keys, and none is left when the new owner takes over the slots.
   */
  private void move(Slots slots) throws RedisFailure {
    String next = step.argument(ClusterSteps.TO_ID);
    to.all(set(slots, "IMPORTING", step.argument(ClusterSteps.ID)));
    from.all(set(slots, "MIGRATING", next));
    Slots left = slots;
    Map<Integer, List<byte[]>> keys = keys(left);
    while (!keys.isEmpty()) {
      for (var ofSlot : keys.entrySet()) {
        migrate(ofSlot.getKey(), ofSlot.getValue());
      }
      left = left.minus(held());
      keys = keys(left);
    }
    to.all(set(left, "NODE", next));
    from.all(set(left, "NODE", next));
  }

  private Slots held() {
    return held.keySet().stream()
        .map(slot -> Slots.range(slot, slot))
        .reduce(Slots.NONE, Slots::plus);
  }

  /**
   * Migrates the keys together, or one by one if that fails, so that one oversized key doesn't
   * block the others.
   */
  private void migrate(int slot, List<byte[]> keys) throws RedisFailure {
    try {
      from.call(command(keys));
    } catch (RedisFailure e) {
      if (!isBrokenOff(e)) {
        throw e;
      }
      for (byte[] key : keys) {
        alone(slot, key);
      }
    }
  }

  private void alone(int slot, byte[] key) throws RedisFailure {
    try {
      from.call(command(List.of(key)));
    } catch (RedisFailure e) {
      if (!isBrokenOff(e) || !isLarge(key)) {
        throw e;
      }
      held.put(slot, "its key \"%s\", which fails: %s".formatted(printable(key), e.sentence()));
    }
  }

  /**
   * A key is sent as one argument, which may be too long or too slow for the target, and the
   * connection is then closed. Any other error from the target, such as OOM, applies to all keys.
   */
  private static boolean isBrokenOff(RedisFailure failure) {
    return failure.kind() == RedisFailure.Kind.REFUSED
        && (failure.sentence().contains("IOERR") || failure.sentence().contains("Protocol error"));
  }

  /** If a small key fails, the cause is the network. */
  private boolean isLarge(byte[] key) throws RedisFailure {
    var command = new ArrayList<byte[]>();
    for (String word : List.of("MEMORY", "USAGE")) {
      command.add(word.getBytes(StandardCharsets.UTF_8));
    }
    command.add(key);
    String bytes = from.call(command);
    return !bytes.isEmpty() && Long.parseLong(bytes) >= LARGE;
  }

  private static String printable(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
    return text.length() > LONGEST_NAME ? text.substring(0, LONGEST_NAME) + "…" : text;
  }

  private static List<List<String>> set(Slots slots, String state, String id) {
    return slots.stream()
        .mapToObj(slot -> List.of("CLUSTER", "SETSLOT", String.valueOf(slot), state, id))
        .toList();
  }

  /** Returns the next batch of keys of each slot that has any. */
  private Map<Integer, List<byte[]>> keys(Slots slots) throws RedisFailure {
    String number = String.valueOf(most);
    List<Integer> numbers = slots.stream().boxed().toList();
    List<List<byte[]>> answers =
        from.all(
            numbers.stream()
                .map(slot -> List.of("CLUSTER", "GETKEYSINSLOT", String.valueOf(slot), number))
                .toList());
    var keys = new TreeMap<Integer, List<byte[]>>();
    for (int at = 0; at < answers.size(); at++) {
      if (!answers.get(at).isEmpty()) {
        keys.put(numbers.get(at), answers.get(at));
      }
    }
    return keys;
  }

  /**
   * Uses REPLACE. A key on both servers was copied by an interrupted migration, and clients have
   * used the old owner's copy since.
   */
  private List<byte[]> command(List<byte[]> keys) {
    var command = new ArrayList<byte[]>();
    for (String word :
        List.of(
            "MIGRATE",
            step.argument(ClusterSteps.HOST),
            step.argument(ClusterSteps.PORT),
            "",
            "0",
            String.valueOf(MIGRATE_MILLIS),
            "REPLACE",
            "AUTH2",
            to.user(),
            to.password().reveal(),
            "KEYS")) {
      command.add(word.getBytes(StandardCharsets.UTF_8));
    }
    command.addAll(keys);
    return command;
  }
}
