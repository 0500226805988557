package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.WalArchive;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Determines whether a WAL archive is still in use. Any unit may be asked to discard a backup,
 * including one with other data than the primary, or one of another set. If in doubt, the archive
 * counts as in use.
 *
 * @param set the location of the backups of the archive's set
 */
record ArchiveUsage(Place set, ObjectStore store, ActionContext context, Instant now) {
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(10);

  /**
   * A unit of another set can't query the servers, so it uses the time of the last archived file.
   */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  private static final String IDENTITY =
      "SELECT system_identifier, pg_read_file('%s', 0, 99, true) AS note FROM pg_control_system()"
          .formatted(ArchiveGeneration.RESTORE_ID_FILE);

  boolean isInUse(String generation) {
    return isBackupRunning()
        || (isOwnSet() ? isWrittenByOwnSet(generation) : wasWrittenRecently(generation));
  }

  private boolean isOwnSet() {
    return set.equals(set.parent().parent().of(context.instance().identity()));
  }

  private boolean isWrittenByOwnSet(String generation) {
    Instance instance = context.instance();
    var settings = ArchiveSettings.of(instance);
    if (!settings.isEnabled() || !settings.backupLocation(store).equals(set)) {
      return false;
    }
    PostgresLayout layout = PostgresLayout.of(instance);
    return (layout.exchange().hasData() && ArchiveGeneration.of(layout.data()).equals(generation))
        || instance.peers().stream()
            .filter(peer -> peer.ordinal() != instance.identity().ordinal())
            .anyMatch(peer -> mayHaveGeneration(peer, generation));
  }

  private boolean mayHaveGeneration(Peer peer, String generation) {
    PostgresLogin own = PostgresLogin.administrator(context.instance(), context.accounts());
    var login = own.atPeer(peer, context.instance());
    try (PostgresSession session = PostgresSession.open(login, PEER_TIMEOUT)) {
      Map<String, String> row = session.row(IDENTITY).orElseThrow();
      return generation.equals(
          ArchiveGeneration.name(
              Long.parseLong(row.get("system_identifier")), row.getOrDefault("note", "")));
    } catch (SQLException unreachable) {
      return true;
    }
  }

  private boolean wasWrittenRecently(String generation) {
    return new WalArchive(set, generation, store)
        .lastWrite()
        .filter(time -> time.isAfter(now.minus(ABANDONED_AFTER)))
        .isPresent();
  }

  private boolean isBackupRunning() {
    List<String> unfinished = store.unfinished(set.prefix());
    Set<String> keys = Set.copyOf(store.list(set.prefix()));
    return Stream.concat(unfinished.stream(), keys.stream())
        .filter(key -> key.endsWith("/" + BaseBackup.DATA))
        .anyMatch(key -> !keys.contains(key.replaceFirst("[^/]+$", BackupManifest.NAME)));
  }
}
