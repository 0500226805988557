package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.api.Backup;
import io.upm.api.BackupStoreSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A UnitSet's {@code spec.backup}, with the BackupStore that it names. Has no side effects.
 *
 * <p>A missing store makes the set invalid, so that nothing changes. Its Pods would otherwise be
 * replaced by ones that don't archive their logs.
 *
 * @param store empty if the set has no such field, or if there are problems
 */
public record ResolvedBackup(Optional<BackupStoreSpec> store, List<Problem> problems) {
  /** That of a set without {@code spec.backup}. */
  public static final ResolvedBackup NONE = new ResolvedBackup(Optional.empty(), List.of());

  /**
   * Resolves and validates the field.
   *
   * @param set the set with its effective spec
   * @param stores finds a store by name
   * @param secretKeys returns the keys of a Secret, if it exists
   */
  public static ResolvedBackup of(
      UnitSet set,
      Optional<Engine> engine,
      Function<String, Optional<BackupStoreSpec>> stores,
      Function<String, Optional<Set<String>>> secretKeys) {
    UnitSetSpec spec = set.getSpec();
    Optional<SetBackupPlan> plan = engine.flatMap(one -> SetBackupPlan.of(spec, one));
    if (plan.isEmpty()) {
      return new ResolvedBackup(
          Optional.empty(), engine.map(one -> StandbyRules.check(spec, one)).orElse(List.of()));
    }
    var problems = new ArrayList<>(SetBackupRules.check(spec, plan.get().engine()));
    String name = plan.get().backup().store();
    Optional<BackupStoreSpec> store = stores.apply(name);
    if (store.isEmpty()) {
      problems.add(
          new Problem(
              SetBackupRules.STORE, name, "create a BackupStore of this name in this namespace"));
    }
    store
        .flatMap(
            one -> SetBackupRules.checkStore(plan.get(), one, one.secretName().flatMap(secretKeys)))
        .ifPresent(problems::add);
    store
        .filter(_ -> problems.isEmpty())
        .flatMap(one -> StandbyRules.checkArchive(set, plan.get(), one))
        .ifPresent(problems::add);
    return new ResolvedBackup(store.filter(_ -> problems.isEmpty()), List.copyOf(problems));
  }

  /** Returns the actions that a set's {@code spec.backup} runs; none without that field. */
  public static List<String> actions(UnitSetSpec spec, Engine engine) {
    return SetBackupPlan.of(spec, engine).stream()
        .flatMap(plan -> Stream.concat(Stream.of(plan.action()), plan.logAction().stream()))
        .toList();
  }

  /** Whether a problem can go away without a change of the set. */
  public static boolean isAboutStore(Problem problem) {
    return problem.field().equals(SetBackupRules.STORE);
  }

  /** Returns the set with the variables and the Secret that its agents need to archive logs. */
  public UnitSet applyTo(UnitSet set, Optional<Engine> engine) {
    return store
        .flatMap(one ->
            engine
                .flatMap(known -> SetBackupPlan.of(set.getSpec(), known))
                .map(plan -> set.copyWith(plan.withLogArchiving(one))))
        .orElse(set);
  }

  /**
   * Builds the full Backup that precedes a set's deletion. No schedule has it, so it never expires.
   */
  public static Optional<Backup> finalBackup(UnitSet set, Engine engine) {
    return fullBackup(set, engine, finalBackupName(set));
  }

  /** Builds a full backup that no retention deletes; empty for a set without backups. */
  public static Optional<Backup> fullBackup(UnitSet set, Engine engine, String name) {
    ObjectMeta metadata = set.getMetadata();
    return SetBackupPlan.of(set.getSpec(), engine)
        .map(plan -> {
          var backup = new Backup();
          backup.getMetadata().setNamespace(metadata.getNamespace());
          backup.getMetadata().setName(name);
          backup.setSpec(
              plan.backupSpec(
                  metadata.getName(),
                  plan.action(),
                  /* fullEvery= */ Optional.empty(),
                  /* verify= */ null));
          return backup;
        });
  }

  public static String finalBackupName(UnitSet set) {
    return "%s-final-%.6s".formatted(set.getMetadata().getName(), set.getMetadata().getUid());
  }
}
