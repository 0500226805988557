package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.archive.BrokerWatch.Glance;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.engine.BrokerTask;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.LogArchiver;
import io.upm.plugin.kit.ownership.OwnershipRounds;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.FolderCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Archives a broker's partitions continuously, and reports how far the cluster can be restored. It
 * only reads Kafka's files, and Kafka never waits for it. So a bucket that is down neither slows
 * the producers nor fills a volume, but may lead to a gap.
 */
public final class KafkaArchiver implements BrokerTask, TakeOverFolder.Registrar {
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final Duration REGISTRATION_INTERVAL = Duration.ofMinutes(1);

  /** The archive counts as stalled once it has missed two rounds. */
  private static final Duration MAX_LAG = RoundSchedule.INTERVAL.multipliedBy(3);

  private final AgentContext agent;
  private final BrokerWatch watch;
  private final OwnershipRounds ownership = new OwnershipRounds(_ -> false);
  private final LogArchiver sampler = new LogArchiver(this::sample);
  private final LogArchiver rounds = new LogArchiver(this::archive);
  private List<Object> destination = List.of();
  private volatile Optional<BrokerArchive> current = Optional.empty();
  private volatile List<String> tieredTopics = List.of();

  public KafkaArchiver(AgentContext agent) {
    this.agent = agent;
    this.watch = new BrokerWatch(agent);
  }

  /** Returns the signals that the broker had a second ago. */
  public Set<Signal> signals() {
    return watch.latest().map(glance -> glance.metadata().signals()).orElse(Set.of());
  }

  private Duration sample(LogArchiveSettings settings) {
    TopicPolicy policy = TopicPolicy.of(settings.instance());
    watch.sample(settings.instance(), policy);
    tieredTopics =
        watch.latest().filter(Glance::isFirst).stream()
            .flatMap(glance -> glance.metadata().topics().stream())
            .filter(topic -> topic.isTiered() && !policy.excluded().matches(topic.name()))
            .map(TopicMetadata::name)
            .toList();
    return SAMPLE_INTERVAL;
  }

  private Duration archive(LogArchiveSettings settings) {
    var unit = new ArchivingBroker(settings.instance(), agent);
    List<Object> wanted = List.of(settings.backupLocation(), settings.endpoint());
    if (!wanted.equals(destination)) {
      destination = wanted;
      current = Optional.of(new BrokerArchive(watch, agent.clock()));
    }
    BrokerArchive archive = current.orElseThrow();
    Optional<Glance> glance = watch.latest().filter(archive::hasWork);
    if (glance.isPresent()) {
      requireOwnership(unit);
      archive.work(unit.openArchive(), unit.encoding(), glance.get());
    }
    return CHECK_INTERVAL;
  }

  private void requireOwnership(ArchivingBroker unit) {
    synchronized (ownership) {
      ownership.begin(unit);
      ownership.runEvery(REGISTRATION_INTERVAL, unit, Optional.empty());
      if (!ownership.mayWrite()) {
        // This request names the cause if the bucket can't be read.
        var _ = unit.ownRecords().listRegistrations();
        throw PluginException.user("this set doesn't own the backup folder " + unit.folder());
      }
    }
  }

  @Override
  public void takeOverFolder(Instance instance) {
    synchronized (ownership) {
      ownership.takeOver(new ArchivingBroker(instance, agent), /* epoch= */ 0);
    }
  }

  @Override
  public Health addTo(Health health, Instance instance) {
    LogArchiveSettings settings = ArchivingBroker.settingsOf(instance);
    sampler.update(settings);
    rounds.update(settings);
    if (!settings.isEnabled()) {
      OwnershipRounds.leaveToBackups(instance);
      return health;
    }
    Health reported =
        report().map(report -> ArchiveReportCodec.addTo(health, report)).orElse(health);
    if (ownership.conflict().isPresent()) {
      return FolderCodec.withConflict(reported, ownership.conflict().get());
    }
    if (health.ready()
        && current.filter(archive -> isStalled(archive.archivedUntil())).isPresent()) {
      String cause =
          Stream.of(rounds.lastFailure(), sampler.lastFailure(), current.orElseThrow().omission())
              .filter(text -> !text.isEmpty())
              .findFirst()
              .orElse("it has a backlog");
      reported =
          reported.withFact(
              Health.ADVICE + "archive",
              "This broker's records are not archived in time: %s. Records that retention or compaction removes meanwhile can't be restored. Check the BackupStore's status"
                  .formatted(cause.replaceFirst("\\.$", "")));
    }
    return tieredTopics.isEmpty()
        ? reported
        : reported.withFact(
            Health.ADVICE + "tiered",
            "Topics with tiered storage, such as %s, are not backed up. To accept that, list them in spec.parameters.%s"
                .formatted(tieredTopics.getFirst(), ExcludedTopics.PARAMETER));
  }

  private Optional<ArchiveReport> report() {
    return current
        .filter(_ -> watch.latest().filter(Glance::isFirst).isPresent())
        .flatMap(archive ->
            archive
                .window()
                .map(window ->
                    isStalled(window.until())
                        ? new ArchiveReport(
                            ArchiveReport.State.FAILING, window.until(), window.gaps())
                        : new ArchiveReport(
                            ArchiveReport.State.CURRENT, /* until= */ null, window.gaps()))
                .or(() ->
                    Optional.of(ArchiveReport.of(ArchiveReport.State.UNCHECKED))
                        .filter(_ -> isStalled(archive.archivedUntil()))));
  }

  private boolean isStalled(Instant archived) {
    return archived.plus(MAX_LAG).isBefore(agent.clock().instant());
  }

  @Override
  public Map<String, String> figures() {
    var figures = new HashMap<String, String>();
    current.ifPresent(archive -> {
      figures.put("failures", String.valueOf(rounds.failureCount()));
      figures.put(
          "lag",
          secondsSince(archive.window().map(ArchiveWindow::until).orElse(archive.archivedUntil())));
      archive
          .window()
          .ifPresent(window -> {
            Instant backup = archive.backupTime().orElse(Instant.EPOCH);
            figures.put(
                "restorable",
                window.gaps().stream().anyMatch(gap -> gap.until().isAfter(backup)) ? "0" : "1");
          });
    });
    return figures;
  }

  private String secondsSince(Instant time) {
    return String.valueOf(Math.max(0, Duration.between(time, agent.clock().instant()).toSeconds()));
  }

  @Override
  public void beforeStart(Instance instance) {
    if (!ArchivingBroker.settingsOf(instance).isEnabled()) {
      WorkFolders.deleteAll(instance);
    }
  }

  @Override
  public void close() {
    try (watch;
        sampler;
        rounds) {
      current = Optional.empty();
    }
  }
}
