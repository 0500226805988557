package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The action {@code discard-backup}, which deletes one backup from the object store and refuses to
 * delete anything else.
 */
public final class DiscardBackup implements AgentAction<SourceParameters> {
  static final String NAME = "discard-backup";

  private final Predicate<String> isBackupObject;
  private final Dependents dependents;

  /** Finds backups that depend on another one, such as incremental backups. */
  public interface Dependents {
    /** Returns a backup that can't be restored without the given one. */
    Optional<Place> of(Place backup, ObjectStore store);
  }

  /**
   * Creates the action for backups that don't depend on each other.
   *
   * @param isBackupObject whether the plugin's backups have objects of a given name. A location
   *     with any other object is refused, so that a bucket isn't emptied by mistake.
   */
  public DiscardBackup(Predicate<String> isBackupObject) {
    this(isBackupObject, (backup, store) -> Optional.empty());
  }

  /** Creates the action for backups that may have dependents, which must be discarded first. */
  public DiscardBackup(Predicate<String> isBackupObject, Dependents dependents) {
    this.isBackupObject = isBackupObject.or(BackupManifest.NAME::equals);
    this.dependents = dependents;
  }

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return new ActionDescriptor<>(NAME, SourceParameters.class, true, Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Deletes a backup from the object store.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    ObjectStore store = AuthenticatedStore.forHousekeeping(parameters.store(context));
    Place place = Place.ofBackup("source", parameters.source(), store);
    List<String> keys = store.list(place.prefix());
    if (keys.isEmpty()) {
      return new ActionResult("backup %s no longer exists".formatted(place), Map.of());
    }
    for (String key : keys) {
      if (!isBackupObject.test(key.substring(place.prefix().length()))) {
        throw Place.wrong(
            "source",
            parameters.source(),
            "the location of a single backup, but it also contains the object " + key);
      }
    }
    Optional<Place> dependent = dependents.of(place, store);
    if (dependent.isPresent()) {
      throw PluginException.user(
          ("%s depends on this backup and can't be restored without it: discard that"
                  + " backup first")
              .formatted(dependent.get()));
    }
    remove(place, store);
    return new ActionResult("backup %s was deleted".formatted(place), Map.of());
  }

  /**
   * Deletes the manifest first, so that a partly deleted backup is not mistaken for a complete one.
   */
  static void remove(Place place, ObjectStore store) {
    store.remove(place.prefix() + BackupManifest.NAME);
    store.remove(place.prefix());
  }
}
