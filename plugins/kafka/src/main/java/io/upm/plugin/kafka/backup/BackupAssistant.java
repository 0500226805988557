package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.archive.ArchiveFolder;
import io.upm.plugin.kafka.archive.ArchiveIndex;
import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.plugin.kafka.archive.CommittedMetadata;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kafka.engine.BrokerTask;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.LogArchiver;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Answers the {@link RequestedUploads} of backups that run on other brokers. */
public final class BackupAssistant implements BrokerTask {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  private final AgentContext agent;
  private final Supplier<Set<Signal>> signals;
  private final LogArchiver thread = new LogArchiver(this::answerRequests);
  private final Set<Signal> answered = new HashSet<>();

  public BackupAssistant(AgentContext agent, Supplier<Set<Signal>> signals) {
    this.agent = agent;
    this.signals = signals;
  }

  private Duration answerRequests(LogArchiveSettings settings) {
    int broker = KafkaEngine.id(settings.instance());
    Set<Signal> current = signals.get();
    answered.retainAll(current);
    for (Signal request : current) {
      if (request.kind() == Signal.Kind.UPLOAD
          && request.names(broker)
          && !answered.contains(request)) {
        answer(new ArchivingBroker(settings.instance(), agent), request.subject());
        answered.add(request);
      }
    }
    return CHECK_INTERVAL;
  }

  private void answer(ArchivingBroker unit, String backup) {
    ArchiveFolder folder = unit.openArchive();
    int broker = KafkaEngine.id(unit.instance());
    var uploads = new RequestedUploads(folder, backup, agent.clock());
    Optional<FoundBackup> request = folder.find(uploads.requestOf(broker));
    if (request.isEmpty() || folder.find(uploads.answerOf(broker)).isPresent()) {
      return;
    }
    // The backup's index has one key for all objects.
    var encoding = new WantedEncoding(request.get().manifest().compression(), request.get().key());
    var node = new LocalNode(unit.instance(), agent.accounts());
    try (var upload = new BackupUpload(folder, backup, encoding, "assistant")) {
      ArchiveIndex wanted = ArchiveFolder.indexOf(request.get(), upload.scratch());
      try (KafkaConnection wire = node.connect()) {
        upload.add(
            wanted.entries(),
            CommittedMetadata.read(wire, unit.instance()).metadata().view().topics());
        new Signals(wire).raise(Signal.of(Signal.Kind.UPLOADING, backup, wanted.time(), broker));
      }
      List<PartitionEntry> entries = upload.run(folder.lastBackup(), _ -> {});
      folder.publishIndex(
          uploads.answerOf(broker),
          ArchiveIndex.of(wanted.time(), wanted.excluded(), entries),
          encoding,
          upload.scratch());
    } finally {
      try (KafkaConnection wire = node.connect()) {
        new Signals(wire).clear(one -> one.is(Signal.Kind.UPLOADING, backup) && one.names(broker));
      }
    }
  }

  @Override
  public Health addTo(Health health, Instance instance) {
    thread.update(ArchivingBroker.settingsOf(instance));
    String failure = thread.lastFailure();
    return failure.isEmpty()
        ? health
        : health.withFact(
            Health.ADVICE + "backup", "This broker can't upload its part of a backup: " + failure);
  }

  @Override
  public void close() {
    thread.close();
  }
}
