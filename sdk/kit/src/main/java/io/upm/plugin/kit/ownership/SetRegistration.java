package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.action.ActionContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The record with which a set registers in its backup folder.
 *
 * @param site the set's cluster, or its own id if that is unknown. A folder has the namespace and
 *     the name, so a cluster has at most one live set for it
 * @param serial rises with each record of the site
 * @param rank the lowest one has precedence
 * @param epoch promotions up to this epoch give no further precedence
 * @param predecessors the serials of the sites that it replaces, unless they write a later record
 * @param cadence when the set reads its folder
 * @param unconfirmedSince when it found another owner, unless the user or a promotion has since
 *     given it the folder
 */
record SetRegistration(
    String site,
    String setId,
    long serial,
    Instant time,
    State state,
    long rank,
    long epoch,
    Map<String, Long> predecessors,
    Cadence cadence,
    Optional<Instant> unconfirmedSince) {
  static final Comparator<SetRegistration> PRECEDENCE =
      Comparator.comparingLong(SetRegistration::rank).thenComparing(SetRegistration::site);

  private static final String PREDECESSOR = "predecessor.";

  /** These names are stored. */
  enum State {
    /** It has asked whether the owner still runs. */
    WAITING,
    ACTIVE,
    /** It has seen the owner running. */
    COPY
  }

  /** When a set reads its folder, and so how long it may take to answer another set. */
  enum Cadence {
    /** A primary checks its folder four times in this time, and a standby twice. */
    CONTINUOUS(Duration.ofMinutes(2)),
    /** The time covers hourly log backups. */
    LOG_BACKUPS(Duration.ofHours(2)),
    /** The time covers weekly backups. */
    FULL_BACKUPS(Duration.ofDays(8));

    private final Duration answerTimeout;

    Cadence(Duration answerTimeout) {
      this.answerTimeout = answerTimeout;
    }

    Duration answerTimeout() {
      return answerTimeout;
    }
  }

  /** A replayed older record of a predecessor is replaced too. */
  boolean replaces(SetRegistration other) {
    return predecessors.getOrDefault(other.site, -1L) >= other.serial;
  }

  boolean awaitsAnswerTo(SetRegistration other) {
    return state != State.COPY && predecessors.getOrDefault(other.site, -1L) == other.serial;
  }

  SetRegistration unconfirmed() {
    return new SetRegistration(
        site, setId, serial, time, state, rank, epoch, predecessors, cadence, Optional.of(time));
  }

  boolean isConfirmedOwner() {
    return state == State.ACTIVE && unconfirmedSince.isEmpty();
  }

  void publish(FolderRecords records, String engine, ActionContext author) {
    records.write(
        records.registrationsFolder().below(RegistrationReader.nameOf(this, author.instance())),
        FolderRecords.manifest(
            engine, author.instance(), time, encode(), /* keyId= */ "", List.of()),
        author);
  }

  Map<String, String> encode() {
    var values = new HashMap<String, String>();
    values.put("site", site);
    values.put("setId", setId);
    values.put("serial", Long.toString(serial));
    values.put("time", time.toString());
    values.put("state", state.name());
    values.put("rank", Long.toString(rank));
    values.put("epoch", Long.toString(epoch));
    values.put("scheduled", Boolean.toString(cadence != Cadence.CONTINUOUS));
    values.put("withoutLogs", Boolean.toString(cadence == Cadence.FULL_BACKUPS));
    unconfirmedSince.ifPresent(since -> values.put("unconfirmedSince", since.toString()));
    predecessors.forEach((other, last) -> values.put(PREDECESSOR + other, last.toString()));
    return values;
  }

  /** Throws a {@link RuntimeException} for a damaged record. */
  static SetRegistration decode(Map<String, String> values) {
    var predecessors = new HashMap<String, Long>();
    StandbyCodec.withPrefix(values, PREDECESSOR)
        .forEach((other, last) -> predecessors.put(other, Long.valueOf(last)));
    return new SetRegistration(
        values.getOrDefault("site", ""),
        values.getOrDefault("setId", ""),
        Long.parseLong(values.get("serial")),
        Instant.parse(values.get("time")),
        State.valueOf(values.getOrDefault("state", "")),
        Long.parseLong(values.get("rank")),
        Long.parseLong(values.get("epoch")),
        predecessors,
        decodeCadence(values),
        Optional.ofNullable(values.get("unconfirmedSince")).map(Instant::parse));
  }

  private static Cadence decodeCadence(Map<String, String> values) {
    if (!Boolean.parseBoolean(values.get("scheduled"))) {
      return Cadence.CONTINUOUS;
    }
    return Boolean.parseBoolean(values.get("withoutLogs"))
        ? Cadence.FULL_BACKUPS
        : Cadence.LOG_BACKUPS;
  }
}
