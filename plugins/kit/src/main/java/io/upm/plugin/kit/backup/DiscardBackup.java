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

/** The action {@code discard-backup}: removes a backup from its store, and nothing that is none. */
public final class DiscardBackup implements AgentAction<SourceParameters> {
  static final String NAME = "discard-backup";

  private final Predicate<String> part;
  private final Dependents dependents;

  /** Knows which backups go on from others. */
  public interface Dependents {
    /** One that can't be restored without the backup at that place. */
    Optional<Place> of(Place backup, ObjectStore store);
  }

  /**
   * For backups that stand by themselves.
   *
   * @param part whether the plugin puts objects of a name. A place with any other is refused: a
   *     bucket must not be emptied by mistake.
   */
  public DiscardBackup(Predicate<String> part) {
    this(part, (backup, store) -> Optional.empty());
  }

  /** For backups that others may go on from; those are refused until the others are gone. */
  public DiscardBackup(Predicate<String> part, Dependents dependents) {
    this.part = part.or(BackupManifest.NAME::equals);
    this.dependents = dependents;
  }

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return new ActionDescriptor<>(NAME, SourceParameters.class, true, Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Removes a backup from its store.";
  }

  @Override
  public ActionResult run(SourceParameters wanted, ActionContext context) {
    ObjectStore store = wanted.store(context);
    Place place = Place.ofBackup("source", wanted.source(), store);
    List<String> keys = store.list(place.prefix());
    if (keys.isEmpty()) {
      return new ActionResult("there is no backup %s any more".formatted(place), Map.of());
    }
    for (String key : keys) {
      if (!part.test(key.substring(place.prefix().length()))) {
        throw Place.wrong(
            "source", wanted.source(), "the place of one backup; there is also an object " + key);
      }
    }
    Optional<Place> dependent = dependents.of(place, store);
    if (dependent.isPresent()) {
      throw PluginException.user(
          "%s goes on from it and can't be restored without: discard that first"
              .formatted(dependent.get()));
    }
    remove(place, store);
    return new ActionResult("backup %s is removed".formatted(place), Map.of());
  }

  /** The manifest first: what is left if the rest fails is no backup, and isn't taken for one. */
  static void remove(Place place, ObjectStore store) {
    store.remove(place.prefix() + BackupManifest.NAME);
    store.remove(place.prefix());
  }
}
