package io.upm.operations;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStore;
import io.upm.api.Clone;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import java.util.List;
import java.util.Optional;

/**
 * The objects that refer to a UnitSet or to one of its units, the stores of its schedules, and the
 * Clone that it serves.
 */
public record RelatedObjects(
    List<Backup> backups,
    List<BackupSchedule> schedules,
    List<Database> databases,
    List<DatabaseUser> users,
    List<GrpcCall> calls,
    List<BackupStore> stores,
    Optional<Clone> owningClone) {
  public static final RelatedObjects NONE =
      new RelatedObjects(
          List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), Optional.empty());

  public RelatedObjects {
    backups = List.copyOf(backups);
    schedules = List.copyOf(schedules);
    databases = List.copyOf(databases);
    users = List.copyOf(users);
    calls = List.copyOf(calls);
    stores = List.copyOf(stores);
  }
}
