package io.upm.hub.engines.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Event;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.engines.backup.RecoveryRoutes;
import io.upm.hub.engines.set.ClonedSet;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ResourcePath;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.StoredBackup;
import io.upm.spi.action.RecoveryActions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One timeline of a UnitSet: Kubernetes' events, failovers, actions, backups, and the changes that
 * users made through the hub.
 */
public record TimelineRoutes(RequestedSet.Finder sets, SetStatusReader statuses, AuditTrail audit) {
  private static final int MAX_ENTRIES = 200;

  /** Log backups would crowd out everything else. */
  private static final int MAX_PER_SOURCE = 100;

  private static final String CHANGE = "change";

  private static final Set<String> CREATING_ACTIONS =
      Set.of("unitset.create", RecoveryRoutes.RESTORE_ACTION, "clone.create", "move.create");

  /** A restore is audited before it waits for the original's newest logs. */
  private static final Duration MAX_CREATION_TIME = Duration.ofMinutes(2);

  private record Entry(
      Instant time,
      String kind,
      String severity,
      String object,
      String title,
      String message,
      @Nullable Integer count,
      @Nullable String user,
      @Nullable Long millis,
      @Nullable List<FailoverRecordSpec.Phase> phases) {
    static Entry of(
        @Nullable String time,
        String kind,
        boolean warning,
        String object,
        String title,
        @Nullable String message) {
      return new Entry(
          Objects.requireNonNullElse(Fields.time(time), Instant.EPOCH),
          kind,
          warning ? "warning" : "info",
          object,
          title,
          Fields.text(message),
          null,
          null,
          null,
          null);
    }
  }

  public void addTo(ClusterRoutes routes) {
    routes.get(ClusterRoutes.UNIT_SET + "/events", this::list);
  }

  private ApiReply list(ApiCall call) {
    RequestedSet set = sets.of(call);
    Snapshot snapshot = statuses.snapshot(set.cluster(), set.project(), set.name());
    Set<String> topologies =
        snapshot.topologies().stream()
            .map(topology -> topology.getMetadata().getName())
            .collect(Collectors.toSet());
    Optional<Instant> since = DataOrigin.of(set.set(), snapshot.units()).since();
    Comparator<Entry> newestFirst = Comparator.comparing(Entry::time).reversed();
    return ApiReply.items(
        Stream.of(
                events(set, snapshot, topologies),
                set.cluster().list(FailoverRecord.class, set.project()).stream()
                    .map(FailoverRecord::getSpec)
                    .filter(record -> topologies.contains(record.topology()))
                    .map(TimelineRoutes::failover),
                snapshot.related().calls().stream()
                    .filter(one -> !RecoveryActions.onlyReads(one.getSpec().action()))
                    .filter(one -> !one.getMetadata().getLabels().containsKey(Names.LABEL_BACKUP))
                    .map(one -> action(set, one)),
                snapshot.related().backups().stream().flatMap(TimelineRoutes::backup),
                changes(set, since)
                    .map(change ->
                        new Entry(
                            change.time(),
                            CHANGE,
                            "info",
                            "UnitSet " + set.name(),
                            change.action(),
                            change.summary(),
                            null,
                            change.user(),
                            null,
                            null)))
            .flatMap(entries ->
                entries
                    .filter(entry ->
                        entry.kind().equals(CHANGE)
                            || since.filter(entry.time()::isBefore).isEmpty())
                    .sorted(newestFirst)
                    .limit(MAX_PER_SOURCE))
            .sorted(newestFirst)
            .limit(MAX_ENTRIES)
            .toList());
  }

  private static Stream<Entry> events(RequestedSet set, Snapshot snapshot, Set<String> topologies) {
    var names = new HashSet<>(topologies);
    names.add(set.name());
    snapshot.units().stream()
        .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
        .flatMap(status -> status.persistentVolumeClaim().stream())
        .forEach(claim -> names.add(claim.name()));
    Stream.of(
            snapshot.related().schedules(),
            snapshot.related().databases(),
            snapshot.related().users())
        .flatMap(List::stream)
        .forEach(object -> names.add(object.getMetadata().getName()));
    return set.cluster().listJson(ResourcePath.of(Event.class).collection(set.project())).stream()
        .filter(event ->
            names.contains(event.at("/involvedObject/name").asText())
                || set.hasUnit(event.at("/involvedObject/name").asText()))
        .map(TimelineRoutes::event);
  }

  private static Entry event(JsonNode event) {
    Instant time =
        Stream.of(
                "/series/lastObservedTime",
                "/lastTimestamp",
                "/eventTime",
                "/metadata/creationTimestamp")
            .flatMap(pointer -> Stream.ofNullable(Fields.time(event.at(pointer).textValue())))
            .findFirst()
            .orElse(Instant.EPOCH);
    int count = Math.max(event.path("count").asInt(), event.at("/series/count").asInt());
    return new Entry(
        time,
        "event",
        event.path("type").asText().equals("Warning") ? "warning" : "info",
        event.at("/involvedObject/kind").asText() + " " + event.at("/involvedObject/name").asText(),
        event.path("reason").asText(),
        event.path("message").asText(),
        count > 1 ? count : null,
        null,
        null,
        null);
  }

  private static Entry failover(FailoverRecordSpec record) {
    boolean planned =
        record.intent().equals("switchover")
            && record.result() != FailoverRecordSpec.Result.ABANDONED;
    return new Entry(
        Objects.requireNonNullElse(Fields.time(record.began()), Instant.EPOCH),
        "failover",
        planned ? "info" : "warning",
        record.kind() + " " + record.topology(),
        "%s from %s to %s"
            .formatted(
                record.intent(),
                record.from(),
                Objects.requireNonNullElse(record.to(), "another unit")),
        Stream.of(record.reason(), record.message(), record.loss())
            .map(Fields::text)
            .filter(text -> !text.isEmpty())
            .distinct()
            .collect(Collectors.joining("; ")),
        null,
        null,
        record.millis(),
        record.phases());
  }

  private static Entry action(RequestedSet set, GrpcCall call) {
    Optional<GrpcCallStatus> status = Optional.ofNullable(call.getStatus());
    return Entry.of(
        status
            .map(GrpcCallStatus::completionTime)
            .orElse(call.getMetadata().getCreationTimestamp()),
        "operation",
        status.filter(one -> one.phase() == GrpcCallStatus.Phase.FAILED).isPresent(),
        "Unit " + call.getSpec().targetUnit(),
        call.getSpec().action(),
        status.map(GrpcCallStatus::message).map(set::visibleOutput).orElse(""));
  }

  private static Stream<Entry> backup(Backup backup) {
    return Stream.ofNullable(backup.getStatus())
        .filter(BackupStatus::finished)
        .filter(status ->
            status.phase() == BackupStatus.Phase.FAILED
                || CatalogCodec.contentOf(backup) != StoredBackup.Content.LOGS)
        .map(status ->
            Entry.of(
                Objects.requireNonNullElse(
                    status.completionTime(), backup.getMetadata().getCreationTimestamp()),
                "backup",
                status.phase() == BackupStatus.Phase.FAILED,
                "Backup " + backup.getMetadata().getName(),
                backup.getSpec().action(),
                status.message()));
  }

  /**
   * Returns the changes of this database, without those of an earlier one with its name. The
   * request that has created it is a little older than the database.
   */
  private Stream<AuditTrail.PastChange> changes(RequestedSet set, Optional<Instant> known) {
    Instant since = known.orElse(Instant.parse(set.set().getMetadata().getCreationTimestamp()));
    List<AuditTrail.PastChange> all =
        audit.changesOf(set.cluster().name(), set.project(), set.name(), MAX_PER_SOURCE).stream()
            // The time of a creation is rounded down to the second.
            .takeWhile(change ->
                !ClonedSet.deletes(change.action()) || change.time().isAfter(since.plusSeconds(1)))
            .toList();
    return Stream.concat(
        all.stream().filter(change -> !change.time().isBefore(since)),
        all.stream()
            .filter(change -> change.time().isBefore(since))
            .limit(1)
            .filter(change ->
                CREATING_ACTIONS.contains(change.action())
                    && change.time().isAfter(since.minus(MAX_CREATION_TIME))));
  }
}
