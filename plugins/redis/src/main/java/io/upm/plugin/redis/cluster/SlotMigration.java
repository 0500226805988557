package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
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
final class SlotMigration {
  /** A slot is migrated completely in one step, and may have many keys. */
  static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** No further batch starts after this time, so that failovers are observed promptly. */
  private static final Duration TIME_BUDGET = Duration.ofSeconds(3);

  /** Slots are pipelined, because most have few keys and the round trip dominates. */
  private static final int SLOTS_PER_BATCH = 16;

  /** The maximum number of keys in one MIGRATE, which blocks both servers. */
  private static final int MAX_KEYS_PER_COMMAND = 50;

  /** The target size of one MIGRATE. The server buffers the whole payload before sending it. */
  private static final long MAX_BYTES_PER_COMMAND = 16 << 20;

  private static final int MIGRATE_MILLIS = 5000;

  /** Every server accepts arguments shorter than this many bytes. */
  private static final long LARGE_KEY_BYTES = 512 << 10;

  /** Longer key names are truncated in messages. */
  private static final int MAX_PRINTED_KEY_LENGTH = 100;

  private final RedisSession from;
  private final RedisSession to;
  private final Step step;
  private final Map<Integer, String> blocked = new TreeMap<>();
  private int keysPerCommand = MAX_KEYS_PER_COMMAND;

  SlotMigration(RedisSession from, RedisSession to, Step step) {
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
    Instant deadline = clock.get().plus(TIME_BUDGET);
    Slots remaining = Slots.parse(step.argument(ClusterSteps.SLOTS));
    keysPerCommand = keysPerCommand(from.info());
    while (!remaining.isEmpty() && clock.get().isBefore(deadline)) {
      Slots next = remaining.first(SLOTS_PER_BATCH);
      migrateBatch(next);
      remaining = remaining.minus(next);
    }
    return blocked;
  }

  /** The number of keys per MIGRATE, based on the server's average key size. */
  static int keysPerCommand(RedisInfo info) {
    long size = info.number("used_memory_dataset") / Math.max(1, info.keys());
    return Math.clamp(MAX_BYTES_PER_COMMAND / Math.max(1, size), 1, MAX_KEYS_PER_COMMAND);
  }

  /**
   * After SETSLOT MIGRATING, the old owner redirects clients for keys that it doesn't have. So it
   * gets no new keys, and none is left when the new owner takes over the slots.
   */
  private void migrateBatch(Slots slots) throws RedisFailure {
    String next = step.argument(ClusterSteps.TO_ID);
    to.pipeline(setSlotCommands(slots, "IMPORTING", step.argument(ClusterSteps.ID)));
    from.pipeline(setSlotCommands(slots, "MIGRATING", next));
    Slots remaining = slots;
    Map<Integer, List<byte[]>> keys = nextKeys(remaining);
    while (!keys.isEmpty()) {
      for (var ofSlot : keys.entrySet()) {
        migrate(ofSlot.getKey(), ofSlot.getValue());
      }
      remaining = remaining.minus(blocked());
      keys = nextKeys(remaining);
    }
    to.pipeline(setSlotCommands(remaining, "NODE", next));
    from.pipeline(setSlotCommands(remaining, "NODE", next));
  }

  private Slots blocked() {
    return blocked.keySet().stream()
        .map(slot -> Slots.range(slot, slot))
        .reduce(Slots.NONE, Slots::plus);
  }

  /**
   * Migrates the keys together, or one by one if that fails, so that one oversized key doesn't
   * block the others.
   */
  private void migrate(int slot, List<byte[]> keys) throws RedisFailure {
    try {
      from.call(migrateCommand(keys));
    } catch (RedisFailure e) {
      if (!isConnectionAborted(e)) {
        throw e;
      }
      for (byte[] key : keys) {
        migrateSingleKey(slot, key);
      }
    }
  }

  private void migrateSingleKey(int slot, byte[] key) throws RedisFailure {
    try {
      from.call(migrateCommand(List.of(key)));
    } catch (RedisFailure e) {
      if (!isConnectionAborted(e) || !isLarge(key)) {
        throw e;
      }
      blocked.put(slot, "its key \"%s\", which fails: %s".formatted(printable(key), e.message()));
    }
  }

  /**
   * A key is sent as one argument, which may be too long or too slow for the target, and the
   * connection is then closed. Any other error from the target, such as OOM, applies to all keys.
   */
  private static boolean isConnectionAborted(RedisFailure failure) {
    return failure.kind() == RedisFailure.Kind.REFUSED
        && (failure.message().contains("IOERR") || failure.message().contains("Protocol error"));
  }

  /** If a small key fails, the cause is the network. */
  private boolean isLarge(byte[] key) throws RedisFailure {
    var command = new ArrayList<byte[]>();
    for (String word : List.of("MEMORY", "USAGE")) {
      command.add(word.getBytes(StandardCharsets.UTF_8));
    }
    command.add(key);
    String bytes = from.call(command);
    return !bytes.isEmpty() && Long.parseLong(bytes) >= LARGE_KEY_BYTES;
  }

  private static String printable(byte[] key) {
    String text = new String(key, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
    return text.length() > MAX_PRINTED_KEY_LENGTH
        ? text.substring(0, MAX_PRINTED_KEY_LENGTH) + "…"
        : text;
  }

  private static List<List<String>> setSlotCommands(Slots slots, String state, String id) {
    return slots.stream()
        .mapToObj(slot -> List.of("CLUSTER", "SETSLOT", String.valueOf(slot), state, id))
        .toList();
  }

  /** Returns the next batch of keys of each slot that has any. */
  private Map<Integer, List<byte[]>> nextKeys(Slots slots) throws RedisFailure {
    String number = String.valueOf(keysPerCommand);
    List<Integer> numbers = slots.stream().boxed().toList();
    List<List<byte[]>> replies =
        from.pipeline(
            numbers.stream()
                .map(slot -> List.of("CLUSTER", "GETKEYSINSLOT", String.valueOf(slot), number))
                .toList());
    var keys = new TreeMap<Integer, List<byte[]>>();
    for (int index = 0; index < replies.size(); index++) {
      if (!replies.get(index).isEmpty()) {
        keys.put(numbers.get(index), replies.get(index));
      }
    }
    return keys;
  }

  /**
   * Uses REPLACE. A key on both servers was copied by an interrupted migration, and clients have
   * used the old owner's copy since.
   */
  private List<byte[]> migrateCommand(List<byte[]> keys) {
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
