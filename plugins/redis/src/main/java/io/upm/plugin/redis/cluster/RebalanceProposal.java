package io.upm.plugin.redis.cluster;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The number of slots that each shard should own.
 *
 * @param slots the counts by shard name, which add up to all slots
 */
record RebalanceProposal(SortedMap<String, Integer> slots) {
  /** Shards whose memory differs by at most this fraction of the average count as balanced. */
  private static final double TOLERANCE = 0.02;

  /** A shard's current slots and its master's dataset size, without replication buffers. */
  record Load(int slots, long bytes) {
    private double bytesPerSlot() {
      return slots == 0 ? 0 : (double) bytes / slots;
    }
  }

  /** Gives all shards the same number of slots. */
  static RebalanceProposal bySlots(Map<String, Load> shards) {
    var slots = new TreeMap<String, Integer>();
    var order =
        shards.keySet().stream()
            .sorted((one, other) -> load(shards, other).slots() - load(shards, one).slots())
            .toList();
    int remainder = Slots.COUNT % order.size();
    for (String shard : order) {
      slots.put(shard, Slots.COUNT / order.size() + (slots.size() < remainder ? 1 : 0));
    }
    return new RebalanceProposal(slots);
  }

  /**
   * Balances memory by moving one slot at a time from the fullest shard to the emptiest. A slot's
   * size is estimated as the average of its shard.
   */
  static RebalanceProposal byMemory(Map<String, Load> shards) {
    var slots = new TreeMap<String, Integer>();
    var bytes = new HashMap<String, Double>();
    shards.forEach((shard, load) -> {
      slots.put(shard, load.slots());
      bytes.put(shard, (double) load.bytes());
    });
    double average = bytes.values().stream().mapToDouble(Double::doubleValue).average().orElse(0);
    while (true) {
      var fullest = bytes.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
      var emptiest = bytes.entrySet().stream().min(Map.Entry.comparingByValue()).orElseThrow();
      double one = load(shards, fullest.getKey()).bytesPerSlot();
      double gap = fullest.getValue() - emptiest.getValue();
      if (gap <= TOLERANCE * average
          || gap <= one
          || slots.getOrDefault(fullest.getKey(), 0) <= 1) {
        return new RebalanceProposal(slots);
      }
      slots.merge(fullest.getKey(), -1, Integer::sum);
      slots.merge(emptiest.getKey(), 1, Integer::sum);
      fullest.setValue(fullest.getValue() - one);
      emptiest.setValue(emptiest.getValue() + one);
    }
  }

  private static Load load(Map<String, Load> shards, String shard) {
    return shards.getOrDefault(shard, new Load(0, 0));
  }

  /** Parses a text such as {@code north=5000,south=11384}. */
  static RebalanceProposal parse(String text) {
    return new RebalanceProposal(
        Arrays.stream(text.split(",", -1))
            .map(part -> part.split("=", 2))
            .collect(
                Collectors.toMap(
                    part -> part[0], part -> Integer.valueOf(part[1]), (a, b) -> b, TreeMap::new)));
  }

  /** Returns the format that {@link #parse} accepts. */
  @Override
  public String toString() {
    return slots.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(","));
  }

  /** The checksum by which the user approves exactly the proposal that was shown. */
  String id() {
    var sum = new CRC32();
    sum.update(toString().getBytes(StandardCharsets.UTF_8));
    return "%08x".formatted(sum.getValue());
  }
}
