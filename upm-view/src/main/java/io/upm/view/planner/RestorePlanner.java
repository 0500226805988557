package io.upm.view.planner;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.view.ViewException;
import io.upm.view.backup.RestoreChoice;
import io.upm.view.backup.RestoreManifest;
import io.upm.view.backup.SetDefinition;
import io.upm.view.backup.StoredSet;
import java.util.List;
import java.util.Optional;

/**
 * Plans a new UnitSet that starts from a backup, which was found in a bucket or among the Backup
 * objects.
 *
 * @param definition that of the original set, or the one that is stored with the backup
 */
public record RestorePlanner(
    StoredSet source, RestoreChoice choice, Optional<SetDefinition> definition) {
  /** The user's choices. The store is empty for a backup that was taken without one. */
  public record Request(
      ObjectNode metadata,
      String store,
      Optional<Integer> units,
      Optional<String> storageSize,
      boolean continueBackups) {}

  /**
   * Returns the fields that the new set takes from the original.
   *
   * @throws ViewException if a set like the original can't hold the backup
   */
  public ObjectNode inheritedFields(String name, Optional<KnownEngine> engine) {
    RestoreManifest.requireNoObstacle(choice.base());
    ObjectNode fields =
        definition
            .map(original -> original.specFor(name))
            .orElseGet(JsonNodeFactory.instance::objectNode);
    return engine
        .map(known ->
            RestoreManifest.withEdition(
                fields, known.editionNames(), known.editionOf(choice.base().version())))
        .orElse(fields);
  }

  /**
   * Returns the UnitSet's manifest.
   *
   * @param given the {@link #inheritedFields}, or the spec that the user wrote
   */
  public ObjectNode plan(Request request, ObjectNode given) {
    ObjectNode fields = given.deepCopy();
    request.units().ifPresent(units -> fields.put("units", units));
    request
        .storageSize()
        .ifPresent(size -> {
          if (!fields.has("storageSize")) {
            fields.remove("storages");
          }
          fields.put("storageSize", size);
        });
    if (request.continueBackups()) {
      fields.withObjectProperty("backup").put("store", request.store());
    }
    return RestoreManifest.build(request.metadata(), fields, request.store(), source, choice);
  }

  /**
   * Whether the new set takes the place of a lost one, whose applications need their logins again.
   */
  public boolean replacesLostSet(String name) {
    return definition.filter(original -> original.isReplacedBy(name)).isPresent();
  }

  /** Returns the manifests of the original's Databases and DatabaseUsers for the new set. */
  public List<ObjectNode> declared(String namespace, String name) {
    return definition
        .orElseThrow(() ->
            new ViewException(
                ViewException.Kind.REFUSED,
                "--copy-declared: the original set is gone, and this backup doesn't list its databases and users. Omit the option, and add them after the restore."))
        .declaredFor(namespace, name);
  }
}
