package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.store.ObjectStore;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks on a primary that the newest base backup and the archive can restore the present. */
record ArchiveAudit(ArchiveSettings settings, AgentContext agent) {
  private static final String NOT_RESTORABLE = "the present can't be restored, as %s: %s";
  private static final String BACK_UP = "make a physical-backup";

  /** Returns what is wrong and what to do, or empty text. */
  String run(ReadyWal ready) {
    ReleasedWal released = ReleasedWal.of(ready);
    String life = DatabaseLife.of(ready.data());
    ObjectStore store = settings.store(agent);
    Place set = settings.set(store);
    Optional<BaseBackups.Listed> newest = BaseBackups.of(set, life, store).findFirst();
    if (newest.isEmpty()) {
      return NOT_RESTORABLE.formatted(set + " has no base backup of these data", BACK_UP);
    }
    var shelf = new WalShelf(set, life, store);
    WalRoute route = shelf.route(newest.get().point());
    return route
        .gap()
        .map(ArchiveAudit::adviceForGap)
        .or(() -> released.missingAfter(route).map(ArchiveAudit::adviceForEarlyEnd))
        .or(() -> missingKey(newest.get(), shelf.keyIds(route)).map(ArchiveAudit::adviceForKey))
        .orElse("");
  }

  /** If no WAL is encrypted, only the backup's Secret needs a key, and that one isn't mounted. */
  private Optional<String> missingKey(BaseBackups.Listed base, Set<String> walKeys) {
    if (walKeys.isEmpty() && settings.encoding(agent).keyId().isEmpty()) {
      return Optional.empty();
    }
    var needed = new TreeSet<>(walKeys);
    needed.add(base.manifest().keyId());
    ActionContext secret = settings.mountedSecret(agent);
    return needed.stream()
        .filter(id -> !id.isEmpty() && Place.decryptionKey(id, secret).isEmpty())
        .findFirst();
  }

  private static String adviceForGap(String gap) {
    return NOT_RESTORABLE.formatted(
        gap,
        gap.endsWith(WalShelf.STRAY) ? "make a switchover, and then a physical-backup" : BACK_UP);
  }

  private static String adviceForEarlyEnd(String missing) {
    return NOT_RESTORABLE.formatted(
        missing,
        "if archive_command or archive_library is set, run ALTER SYSTEM RESET for it and SELECT"
            + " pg_reload_conf(); then "
            + BACK_UP);
  }

  private static String adviceForKey(String id) {
    return NOT_RESTORABLE.formatted(
        "the newest base backup or its WAL is encrypted with the key %s, which the Secret lacks"
            .formatted(id),
        "add that key as %s, or %s".formatted(Place.PREVIOUS_KEYS, BACK_UP));
  }
}
