package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The persistent replication slots in a data directory. A server refuses to start unless its
 * settings allow all of them, and only a running server can drop one.
 *
 * @param count the number of all slots
 * @param logical the names of the logical slots
 */
public record SavedSlots(int count, List<String> logical) {
  /** The word by which {@code upm.io/omit} gives logical slots up. */
  public static final String OMIT_KIND = "logical-slots";

  /**
   * Offsets in ReplicationSlotOnDisk (slot.c): a header of 16 bytes and a name of 64 come first.
   */
  private static final int DATABASE_OFFSET = 80;

  private static final int PERSISTENCY_OFFSET = 84;

  public static SavedSlots readFrom(Path data) {
    Path folder = data.resolve("pg_replslot");
    return Files.isDirectory(folder)
        ? FileWork.get("the replication slots can't be read", () -> read(folder))
        : new SavedSlots(0, List.of());
  }

  private static SavedSlots read(Path folder) throws IOException {
    int count = 0;
    var logical = new ArrayList<String>();
    try (Stream<Path> slots = Files.list(folder)) {
      for (Path slot : slots.filter(Files::isDirectory).sorted().toList()) {
        String name = slot.getFileName().toString();
        ByteBuffer state = readState(slot);
        if (!name.endsWith(".tmp")
            && state.limit() >= PERSISTENCY_OFFSET + Integer.BYTES
            && state.getInt(PERSISTENCY_OFFSET) == 0) {
          count++;
          if (state.getInt(DATABASE_OFFSET) != 0) {
            logical.add(name);
          }
        }
      }
    }
    return new SavedSlots(count, List.copyOf(logical));
  }

  /** Returns an empty buffer for a slot that a running server has just dropped. */
  private static ByteBuffer readState(Path slot) throws IOException {
    try {
      return ByteBuffer.wrap(Files.readAllBytes(slot.resolve("state")))
          .order(ByteOrder.nativeOrder());
    } catch (NoSuchFileException e) {
      return ByteBuffer.allocate(0);
    }
  }

  public static boolean allowsLogical(Map<String, String> settings) {
    return "logical".equals(settings.get("wal_level"));
  }

  /** Returns the values that must override the configured ones for the server to start. */
  public Map<String, String> requiredOverrides(Map<String, String> configured) {
    var overrides = new TreeMap<String, String>();
    if (!logical.isEmpty() && !allowsLogical(configured)) {
      overrides.put("wal_level", "logical");
    }
    if (count > Integer.parseInt(configured.getOrDefault("max_replication_slots", "10"))) {
      overrides.put("max_replication_slots", Integer.toString(count));
    }
    return overrides;
  }
}
