package io.upm.plugin.kit.backup;

import io.upm.records.catalog.OmittedRows;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of data that a backup or a restore may leave out: those in the action's parameter, and
 * those in the set's annotation {@code upm.io/omit}.
 */
public record AcceptedOmissions(Instance instance, @Nullable String parameter) {
  /** The description of the parameter {@code omit}. */
  public static final String DESCRIPTION =
      "Comma-separated kinds of data that the result may lack. The refusal names them.";

  /** No client uses the data of a test restore or of a recovery's temporary server. */
  public boolean contains(String kind) {
    return OmittedRows.parseKinds(Objects.requireNonNullElse(parameter, "")).contains(kind)
        || StandbyCodec.omits(instance.settings(), kind)
        || Boolean.parseBoolean(instance.settings().get(RecoveryActions.TEMPORARY_SERVER));
  }

  /**
   * Checks a restore. That of a lost set is never refused, because what its backup lacks is gone
   * anyway.
   *
   * @param hasData whether the restore replaces data
   * @throws PluginException of kind USER if the backup lacks data of another kind
   */
  public void checkRestore(BackupManifest backup, boolean hasData) {
    if (!hasData && backup.set().equals(instance.identity().set())) {
      return;
    }
    checkCopy(backup.position());
  }

  /**
   * Checks a restore that is a copy of a backup with this position.
   *
   * @throws PluginException of kind USER if the backup lacks data of another kind
   */
  public void checkCopy(Map<String, String> position) {
    for (OmittedRows omitted : OmittedRows.allIn(position)) {
      String kind = omitted.kind().word();
      if (!contains(kind) && ClonedServer.isClone(instance)) {
        throw PluginException.user(
            "The clone would lack %s. To keep them, %s. To clone without them, add %s to spec.omit, or the option: --omit %3$s"
                .formatted(omitted.describe(), omitted.kind().remedy(), kind));
      }
      if (!contains(kind)) {
        throw PluginException.user(
            "The backup lacks %s. To keep them, %s and take a new backup. To restore without them, add %s to the restore's parameter %s."
                .formatted(
                    omitted.describe(), omitted.kind().remedy(), kind, OmittedRows.PARAMETER));
      }
    }
  }
}
