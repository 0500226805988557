package io.upm.plugin.kit.ownership;

import io.upm.plugin.kit.PropertyFiles;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a unit keeps on its volume about its registration, which the bucket may expire.
 *
 * @param usedSince present if the unit archived into the folder before sets registered
 */
record RegistrationFile(
    String site,
    String endpoint,
    Place folder,
    Optional<Instant> usedSince,
    Optional<SetRegistration> own) {
  private static final String OWN = "own.";
  private static final Logger LOG = LoggerFactory.getLogger(RegistrationFile.class);

  static boolean exists(Instance instance) {
    return Files.exists(path(instance));
  }

  /** Returns empty too for a file that came from another site with a snapshot. */
  static Optional<RegistrationFile> read(Instance instance) {
    Map<String, String> values = exists(instance) ? PropertyFiles.read(path(instance)) : Map.of();
    return RegistrationReader.siteOf(instance)
        .filter(site -> site.equals(values.get("site")))
        .map(site ->
            new RegistrationFile(
                site,
                values.getOrDefault("endpoint", ""),
                Place.of("folder", values.get("folder")),
                Optional.ofNullable(values.get("usedSince")).map(Instant::parse),
                Optional.of(StandbyCodec.withPrefix(values, OWN))
                    .filter(own -> !own.isEmpty())
                    .map(SetRegistration::decode)));
  }

  /** Without this file, the unit's backups keep the registration current. */
  static void delete(Instance instance) {
    try {
      // Each probe calls this, and deleting a missing file throws an exception internally.
      if (exists(instance)) {
        Files.delete(path(instance));
      }
    } catch (IOException e) {
      LOG.debug("The next probe tries again.", e);
    }
  }

  RegistrationFile withOwn(Optional<SetRegistration> record) {
    return new RegistrationFile(site, endpoint, folder, usedSince, record);
  }

  /** A full volume must not stop the archiving that frees it. */
  void write(Instance instance) {
    var values =
        new HashMap<>(Map.of("site", site, "endpoint", endpoint, "folder", folder.toString()));
    usedSince.ifPresent(time -> values.put("usedSince", time.toString()));
    own.ifPresent(record -> record.encode().forEach((key, value) -> values.put(OWN + key, value)));
    try {
      PropertyFiles.write(path(instance), values);
    } catch (PluginException e) {
      LOG.warn("The set's registration is not saved on the volume: {}", e.getMessage());
    }
  }

  private static Path path(Instance instance) {
    return instance.layout().data().resolve("backup-folder.properties");
  }
}
