package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.records.standby.PrimaryClaim;
import io.upm.spi.PluginException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes a claim that names a unit's own set by a folder that it no longer has. That happens
 * when a standby's manifests are applied to its source by mistake: the source then reads the
 * standby's folder, whose claim would make it follow itself.
 */
final class PreviousFolder {
  private static final Logger LOG = LoggerFactory.getLogger(PreviousFolder.class);

  private PreviousFolder() {}

  /** In any doubt, the claim names another set. */
  static boolean isNamedBy(PrimaryClaim claim, StandbyUnit unit) {
    if (claim.names(unit.folder().toString()) || unit.setId().isEmpty()) {
      return false;
    }
    return claim.setId().isPresent()
        ? claim.setId().equals(unit.setId())
        : isOwnedBySet(claim.primary(), unit);
  }

  private static boolean isOwnedBySet(String folder, StandbyUnit unit) {
    try {
      return FolderGuard.confirmedOwnerOf(unit.records(Place.of("source", folder)), unit.context())
          .equals(unit.setId());
    } catch (PluginException e) {
      LOG.debug("A source need not have access to its standby's folder.", e);
      return false;
    }
  }
}
