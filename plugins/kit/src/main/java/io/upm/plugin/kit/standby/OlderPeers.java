package io.upm.plugin.kit.standby;

import io.upm.spi.PluginException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on the volume whether a set's source or standbys still write records as 0.3.0 does. A
 * volume from 0.3.0 assumes that, and a new one doesn't. Only accepted records are observed, so a
 * forged one can't make a unit accept unauthenticated records again. Thread-safe.
 */
final class OlderPeers {
  /** A peer's upgrade may be rolled back within this time. */
  private static final Duration GRACE_PERIOD = Duration.ofDays(1);

  private static final Duration SAVE_INTERVAL = Duration.ofHours(1);

  /** Marks a trait that is assumed, and was not observed yet. */
  private static final Instant ASSUMED = Instant.EPOCH;

  private static final Logger LOG = LoggerFactory.getLogger(OlderPeers.class);

  private final Map<Trait, Instant> lastSeen = new EnumMap<>(Trait.class);
  private boolean isLoaded;

  /** How an older peer differs. These names are stored. */
  enum Trait {
    /** Its records have no MAC that this set can verify. */
    UNAUTHENTICATED,
    /** Only a listing finds its claims. */
    UNANNOUNCED
  }

  /** The first call must precede the first write of the {@link StandbyStateFile}. */
  synchronized boolean have(Trait trait, StandbyUnit unit) {
    load(unit);
    return lastSeen.containsKey(trait);
  }

  synchronized void note(Trait trait, StandbyUnit unit) {
    load(unit);
    if (unit.hasElapsed(SAVE_INTERVAL, lastSeen.getOrDefault(trait, ASSUMED))) {
      lastSeen.put(trait, unit.now());
      save(unit);
    }
  }

  /** Observes the current records of all peers. An empty list means that there is no peer. */
  synchronized void observe(List<? extends RecordReader.Accepted<?>> records, StandbyUnit unit) {
    load(unit);
    for (Trait trait : Trait.values()) {
      Instant last = lastSeen.get(trait);
      // What only the set's spec admits must not outlast that spec.
      boolean mayNote = last != null || trait == Trait.UNANNOUNCED || !unit.encrypts();
      if (mayNote
          && records.stream().anyMatch(record -> record.has(trait) || ASSUMED.equals(last))) {
        note(trait, unit);
      } else if (last != null && unit.hasElapsed(GRACE_PERIOD, last)) {
        lastSeen.remove(trait);
        save(unit);
      }
    }
  }

  private void load(StandbyUnit unit) {
    if (isLoaded) {
      return;
    }
    if (Files.exists(file(unit))) {
      Map<String, String> stored = PropertyFiles.read(file(unit));
      Stream.of(Trait.values())
          .filter(trait -> stored.containsKey(trait.name()))
          .forEach(trait -> lastSeen.put(trait, Instant.parse(stored.get(trait.name()))));
    } else if (StandbyStateFile.exists(unit.instance())) {
      Stream.of(Trait.values()).forEach(trait -> lastSeen.put(trait, ASSUMED));
    } else {
      save(unit);
    }
    isLoaded = true;
  }

  /** A full volume must not prevent fencing. */
  private void save(StandbyUnit unit) {
    var values = new HashMap<String, String>();
    lastSeen.forEach((trait, time) -> values.put(trait.name(), time.toString()));
    try {
      PropertyFiles.write(file(unit), values);
    } catch (PluginException e) {
      LOG.warn("What is known about the set's standbys is not saved: {}", e.getMessage());
    }
  }

  private static Path file(StandbyUnit unit) {
    return unit.instance().layout().data().resolve("standby-peers.properties");
  }
}
