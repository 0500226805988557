package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Removes incomplete uploads of a unit's earlier backups, which remain after an agent or network
 * failure. They are useless and cost storage, so the unit's next backup removes them.
 */
final class Leftovers {
  /**
   * A unit runs one backup at a time, but a unit of the same name in another cluster may still be
   * uploading.
   */
  private static final Duration MIN_AGE = Duration.ofDays(1);

  private Leftovers() {}

  /**
   * Removes the incomplete uploads. If the credentials don't allow deletion, this only logs it.
   *
   * @param folder the folder for new backups
   */
  static void remove(Place folder, Instant now, ObjectStore store, ActionContext context) {
    try {
      var keys = new HashSet<>(store.list(folder.prefix()));
      keys.addAll(store.unfinished(folder.prefix()));
      for (String each : find(folder, keys, context.instance().identity(), now)) {
        store.remove(each);
        context.log("removed %s, the incomplete upload of an earlier backup".formatted(each));
      }
    } catch (PluginException e) {
      context.log("incomplete uploads of earlier backups can't be removed: " + e.getMessage());
    }
  }

  /** Returns the key prefixes of the incomplete uploads. */
  static List<String> find(
      Place folder, Collection<String> keys, Instance.Identity identity, Instant now) {
    String latest = folder.at(now.minus(MIN_AGE), identity).prefix();
    String unit = latest.substring(latest.length() - identity.unit().length() - 2);
    Set<String> incomplete = new TreeSet<>();
    for (String key : keys) {
      String place = key.substring(0, key.indexOf('/', folder.prefix().length()) + 1);
      if (place.length() == latest.length()
          && place.endsWith(unit)
          && place.compareTo(latest) < 0
          && !keys.contains(place + BackupManifest.NAME)) {
        incomplete.add(place);
      }
    }
    return List.copyOf(incomplete);
  }
}
