package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.spi.PluginException;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import java.util.Map;

/** A broker whose UnitSet may have {@code spec.backup}. */
public record ArchivingBroker(Instance instance, AgentContext agent) implements ArchivingUnit {
  /** The variable for each of the BackupStore's parameters. */
  public static final Map<String, String> VARIABLES =
      Map.of(
          "destination",
          "KAFKA_ARCHIVE_DESTINATION",
          "endpoint",
          "KAFKA_ARCHIVE_ENDPOINT",
          "region",
          "KAFKA_ARCHIVE_REGION",
          "compression",
          "KAFKA_ARCHIVE_COMPRESSION",
          "encryption",
          "KAFKA_ARCHIVE_ENCRYPTION",
          BackupProfile.SECRET_MOUNT,
          "KAFKA_ARCHIVE_SECRET_MOUNT");

  public static LogArchiveSettings settingsOf(Instance instance) {
    return new LogArchiveSettings(VARIABLES, instance);
  }

  @Override
  public String engineId() {
    return KafkaEngine.DESCRIPTOR.engine();
  }

  @Override
  public LogArchiveSettings archive() {
    return settingsOf(instance);
  }

  /** Opens its cluster's archive. That sends no request. */
  public ArchiveFolder openArchive() {
    if (!archive().isEnabled()) {
      throw PluginException.user(
          "This unit doesn't archive its records. Set spec.backup of its UnitSet.");
    }
    return new ArchiveFolder(
        folder(), new NodeVolumes(instance).clusterId(), archive().store(agent), context());
  }

  public WantedEncoding encoding() {
    return archive().encoding(agent);
  }
}
