package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.PropertyFiles;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbyReply;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the {@link StandbyState} on the data volume, outside of what is cloned or backed up.
 * Thread-safe.
 */
final class StandbyStateFile {
  private static final String RELEASE = "release.";
  private static final String LAST_PRIMARY = "lastPrimary";

  private Optional<StandbyState> current = Optional.empty();
  private boolean isUnsaved;

  /** Returns empty for a volume whose agent has never read the bucket. */
  synchronized Optional<StandbyState> read(Instance instance) {
    if (current.isEmpty() && exists(instance)) {
      current = Optional.of(decode(PropertyFiles.read(file(instance))));
    }
    return current;
  }

  /**
   * The state takes effect even if it can't be saved, because a full volume must not prevent
   * fencing.
   */
  synchronized StandbyState write(Instance instance, StandbyState next) {
    if (isUnsaved || !current.equals(Optional.of(next))) {
      current = Optional.of(next);
      isUnsaved = true;
      PropertyFiles.write(file(instance), encode(next));
      isUnsaved = false;
    }
    return next;
  }

  static boolean exists(Instance instance) {
    return Files.exists(file(instance));
  }

  private static StandbyState decode(Map<String, String> values) {
    StandbyReply facts = StandbyCodec.decodeFacts(values);
    return new StandbyState(
        facts.role(),
        facts.epoch(),
        StandbyCodec.decodeSettings(values),
        StandbyCodec.decodeClaim(values),
        StandbyCodec.decodeReply(StandbyCodec.withPrefix(values, RELEASE)),
        facts.detachedFrom(),
        Optional.ofNullable(values.get(LAST_PRIMARY)));
  }

  private static Map<String, String> encode(StandbyState state) {
    var facts = new StandbyReply.Draft();
    facts.role = state.role();
    facts.epoch = state.epoch();
    facts.detachedFrom = state.detachedFrom();
    var values = new HashMap<>(StandbyCodec.encodeFacts(facts.build()));
    state.lastPrimary().ifPresent(folder -> values.put(LAST_PRIMARY, folder));
    state.peer().map(StandbyCodec::encodeSettings).ifPresent(values::putAll);
    state.unpublished().map(StandbyCodec::encodeClaim).ifPresent(values::putAll);
    StandbyCodec.encodeReply(state.release())
        .forEach((key, value) -> values.put(RELEASE + key, value));
    return values;
  }

  private static Path file(Instance instance) {
    return instance.layout().data().resolve("standby.properties");
  }
}
