package io.upm.plugin.kafka.restore;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ActionPause;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.WorkFolders;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.engine.BootstrapRecords;
import io.upm.plugin.kafka.engine.MetadataVersionFile;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.FormField;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares a new unit for {@code spec.restoreFrom}. It downloads the unit's replicas, and saves the
 * users, ACLs and quotas for the cluster's bootstrap. The {@link ImportFollower} does the rest once
 * the brokers run.
 */
public final class KafkaRestore implements AgentAction<KafkaRestore.Parameters> {
  static final String ACCEPT_GAPS_ADVICE =
      "set spec.restoreFrom.parameters.acceptGaps of the UnitSet to true to get all that the archive has.";

  private static final String LATEST = "latest";
  private static final int MAX_NAMED = 5;
  private static final Duration CONTROLLERS_TIMEOUT = Duration.ofMinutes(10);

  private final InstantSource clock;
  private final Consumer<Instance> initializer;

  /** The parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription(SourceParameters.SOURCE)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String source,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription(
              "A time with its zone, or latest. By default the backup alone is restored.")
          @Nullable String until,
      @JsonPropertyDescription(
              "Restores although the archive lacks records of some partitions, and names those.")
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @FormField(advanced = true)
          @Nullable String acceptGaps,
      @JsonPropertyDescription(BackupDescriptor.SET_CREATED_DESCRIPTION) @FormField(advanced = true)
          @Nullable String setCreated) {
    boolean acceptsGaps() {
      return Boolean.parseBoolean(acceptGaps);
    }
  }

  /** Takes the lifecycle's initialization of a volume. */
  public KafkaRestore(InstantSource clock, Consumer<Instance> initializer) {
    this.clock = clock;
    this.initializer = initializer;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "restore", Parameters.class, false, ActionDescriptor.Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Used by spec.restoreFrom: downloads a new unit's partitions as of a backup or a later time.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    if (new NodeVolumes(context.instance()).state().filter(volume -> !volume.blank()).isPresent()) {
      throw PluginException.user(
          "The unit is part of a cluster, which can't be restored in place. Restore into a new UnitSet, or bring one topic back with: upm recover "
              + context.instance().identity().set());
    }
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    precheck(parameters, context);
    Instance instance = context.instance();
    FoundBackup backup =
        FoundBackup.find(
            new SourceParameters(parameters.source(), parameters.endpoint(), parameters.region()),
            KafkaEngine.DESCRIPTOR,
            context);
    ArchiveFolder folder = ArchiveFolder.of(backup, context);
    requireVersion(backup, instance);
    KafkaTarget target = target(parameters, backup, folder);
    List<String> notes =
        FileWork.get(
            "The restore can't write to its volumes",
            () -> stage(backup, folder, target, parameters));
    initialize(context);
    return new ActionResult(
        Stream.concat(
                Stream.of("The state of %s is downloaded.".formatted(target.time())),
                notes.stream())
            .collect(Collectors.joining(" ")),
        Map.of("until", target.time().toString()));
  }

  /** An older release may not know the topics' settings. */
  private static void requireVersion(FoundBackup backup, Instance instance) {
    if (MetadataVersionFile.releaseOf(backup.version()).compareTo(instance.version()) > 0) {
      throw PluginException.user(
          "A backup of Kafka %s can't be restored into Kafka %s. Use that version or a later one."
              .formatted(backup.version(), instance.version()));
    }
  }

  private KafkaTarget target(Parameters parameters, FoundBackup backup, ArchiveFolder folder) {
    Instant taken = KafkaBackup.timeOf(backup);
    String until = Objects.requireNonNullElse(parameters.until(), "").strip();
    Instant time = taken;
    if (until.equalsIgnoreCase(LATEST)) {
      var latest = new LatestTarget(folder, StoredTime.parse(parameters.setCreated()), clock);
      time = parameters.acceptsGaps() ? latest.inAnyPartition() : latest.inAllPartitions();
    } else if (!until.isEmpty()) {
      KafkaTarget typed = KafkaTarget.parse(until);
      time = typed.time().minusMillis(typed.deletedTopic().isPresent() ? 1 : 0);
      // People see a backup's time in whole seconds.
      if (time.isBefore(taken.truncatedTo(ChronoUnit.SECONDS))) {
        throw Place.wrong("until", until, "a time from the backup's on, which is " + taken);
      }
    }
    return KafkaTarget.at(time.isAfter(taken) ? time : taken);
  }

  private static List<String> stage(
      FoundBackup backup, ArchiveFolder folder, KafkaTarget target, Parameters parameters)
      throws IOException {
    Instance instance = folder.context().instance();
    var staged = new StagedImport(instance, StagedImport.RESTORE);
    try (var work = new WorkFolders(instance, StagedImport.RESTORE)) {
      var replay = new ArchiveReplay(folder, target, _ -> true, work.scratch());
      replay.read(backup);
      List<String> notes =
          Stream.concat(
                  checkGaps(replay, target, parameters).stream(),
                  describeOmissions(replay).stream())
              .toList();
      String source =
          UUID.nameUUIDFromBytes(
                  (folder.generation() + ArchiveFolder.nameOf(backup.place()))
                      .getBytes(StandardCharsets.UTF_8))
              .toString();
      if (!instance.mode().equals(KafkaEngine.BROKERS)) {
        new BootstrapRecords(instance)
            .save(
                RestoredSettings.of(replay.metadata().settings(), source, target.time(), instance));
      }
      if (!KafkaEngine.isBroker(instance)) {
        return notes;
      }
      staged.begin();
      List<Integer> brokers =
          KafkaEngine.CLUSTERED.contains(instance.mode())
              ? instance.peers().stream().map(Peer::ordinal).toList()
              : List.of(KafkaEngine.id(instance));
      return new TopicStaging(folder, replay, target, staged).run(source, brokers, notes).notes();
    }
  }

  private static List<String> checkGaps(
      ArchiveReplay replay, KafkaTarget target, Parameters parameters) {
    List<String> gaps = describeGaps(replay, target);
    if (!gaps.isEmpty() && !parameters.acceptsGaps()) {
      throw PluginException.user(
          "%s can't be restored. %s Choose another time, or %s"
              .formatted(target.time(), String.join(" ", gaps), ACCEPT_GAPS_ADVICE));
    }
    return gaps;
  }

  /** Returns complete sentences about the records that a replay lacks. */
  static List<String> describeGaps(ArchiveReplay replay, KafkaTarget target) {
    var gaps = new ArrayList<String>();
    SortedMap<String, Instant> unfinished = replay.findUnfinished();
    if (!unfinished.isEmpty()) {
      Instant end = Collections.min(unfinished.values());
      gaps.add(
          "The archive of %s ends %s."
              .formatted(
                  abbreviate(unfinished.keySet()),
                  end.isAfter(Instant.EPOCH) ? "at " + end : "before " + target.time()));
    }
    Set<String> damaged = replay.find(PartitionHistory::lacksRecords).keySet();
    if (!damaged.isEmpty()) {
      gaps.add("The archive has a gap in %s.".formatted(abbreviate(damaged)));
    }
    return gaps;
  }

  private static List<String> describeOmissions(ArchiveReplay replay) {
    var notes = new ArrayList<String>();
    List<String> excluded =
        replay.omittedTopics().stream()
            .filter(topic -> !topic.isInternal())
            .map(TopicMetadata::name)
            .toList();
    if (!excluded.isEmpty()) {
      notes.add(
          "These topics were excluded or tiered, and are not restored: %s."
              .formatted(abbreviate(excluded)));
    }
    if (replay.omittedTopics().stream()
        .anyMatch(topic -> topic.name().equals("__share_group_state"))) {
      notes.add("The positions of share groups are not restored.");
    }
    return notes;
  }

  static String abbreviate(Collection<String> names) {
    String first = names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
    return names.size() > MAX_NAMED
        ? "%s and %d more".formatted(first, names.size() - MAX_NAMED)
        : first;
  }

  /** A broker with dedicated controllers waits for those, and must not download again meanwhile. */
  private void initialize(ActionContext context) {
    Instant deadline = clock.instant().plus(CONTROLLERS_TIMEOUT);
    while (true) {
      try {
        initializer.accept(context.instance());
        return;
      } catch (PluginException e) {
        if (!context.instance().mode().equals(KafkaEngine.BROKERS)
            || e.kind() != PluginException.Kind.TRANSIENT
            || clock.instant().isAfter(deadline)) {
          throw e;
        }
        context.progress(new Progress(0, 0, String.valueOf(e.getMessage())));
        ActionPause.pause(Duration.ofSeconds(1), context);
      }
    }
  }
}
