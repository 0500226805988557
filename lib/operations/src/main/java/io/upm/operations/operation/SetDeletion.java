package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.ClaimRetentionSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProxySpec;
import io.upm.api.SecretSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.RecoveryWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plans the deletion of a UnitSet: what it removes and what it keeps. It does no I/O.
 *
 * @param pvcs those that the client deletes after the set; Kubernetes keeps each until its Pod has
 *     stopped
 * @param passwords the Secret that the client deletes last
 * @param flushesLogs whether the client first makes the set archive its newest logs
 */
public record SetDeletion(
    List<String> deleted,
    List<String> kept,
    List<String> pvcs,
    Optional<String> passwords,
    boolean losesData,
    boolean flushesLogs) {
  public SetDeletion {
    deleted = List.copyOf(deleted);
    kept = List.copyOf(kept);
  }

  /**
   * @param others the namespace's other sets, apart from its proxy
   * @param claims the names of the set's PVCs, including those of units that were scaled in
   * @param deleteVolumes whether the user asked to delete them
   * @param obstacleToFlush why the set won't archive its newest logs first, and what the user can
   *     do
   * @param secrets finds a Secret of the set's namespace, if the user may read it
   */
  public static SetDeletion of(
      Snapshot snapshot,
      List<UnitSet> others,
      List<String> claims,
      boolean deleteVolumes,
      Optional<String> obstacleToFlush,
      Function<String, Optional<Secret>> secrets) {
    UnitSet set = snapshot.set().orElseThrow();
    String name = set.getMetadata().getName();
    UnitSetSpec spec = set.effectiveSpec();
    if (secrets
        .apply(Names.importSecret(name))
        .filter(found -> found.hasOwnerReferenceFor(set))
        .isPresent()) {
      String cause =
          "UnitSet %s is importing a database, whose server would keep its logs for it forever."
              .formatted(name);
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s First run: upm import %s --abort -n %s"
              .formatted(cause, name, set.getMetadata().getNamespace()),
          cause + " Finish or abort the import first.");
    }
    if (set.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_WRITES_MOVED_TO)) {
      throw ViewException.remediedBy(
          "finish-upgrade",
          "UnitSet %s is in an online upgrade, and its copy takes the writes. Finish or cancel that first."
              .formatted(name),
          "To finish it, run: upm upgrade %s --finish -n %s"
              .formatted(name, set.getMetadata().getNamespace()));
    }
    if (spec.refusesDeletion()) {
      throw ViewException.remediedBy(
          "deletion-protection",
          "UnitSet %s has deletion protection.".formatted(name),
          "To turn it off, run: " + turnOff(set, "deletionProtection"));
    }
    if (spec.takesFinalBackup() && deleteVolumes) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "UnitSet %s takes a final backup, which needs its volumes. Delete the set first, and its PVCs afterwards."
              .formatted(name));
    }
    boolean losesVolumes =
        deleteVolumes
            || ClaimRetentionSpec.orDefault(spec.persistentVolumeClaimRetentionPolicy())
                .deletesWithSet();
    var deleted = new ArrayList<String>();
    var kept = new ArrayList<String>();
    deleted.add(
        "UnitSet %s with its Pods and Services. Its clients are disconnected.".formatted(name));
    if (spec.proxy() != null) {
      deleted.add("Its proxy, %s%s.".formatted(name, ProxySpec.SUFFIX));
    }
    if (claims.isEmpty()) {
      deleted.add("ALL DATA, because the set has no persistent volumes.");
    } else if (losesVolumes) {
      deleted.add("ALL DATA, in the PVCs %s.".formatted(String.join(", ", claims)));
    } else {
      kept.add(
          "The data, in the PVCs %s. A new UnitSet named %s uses them again."
              .formatted(String.join(", ", claims), name));
    }
    boolean losesData = losesVolumes || claims.isEmpty();
    boolean flushesLogs = false;
    Optional<RecoveryWindow> window = snapshot.recoveryWindow().filter(_ -> losesData);
    if (window.isPresent()) {
      kept.add("What is in the bucket. " + window.get().describe());
      flushesLogs = obstacleToFlush.isEmpty();
      obstacleToFlush.ifPresentOrElse(
          reason -> deleted.add("The commits that are not in the bucket yet, because " + reason),
          () ->
              kept.add(
                  "The commits up to now, because %s first archives its newest logs. Stop its clients before, or their later commits may be lost."
                      .formatted(name)));
    }
    SecretSpec secret = spec.secret();
    Optional<String> passwords =
        deleteVolumes ? generatedPasswords(set, secrets) : Optional.empty();
    Optional<String> sharedWith = passwords.flatMap(used -> findSetWithSecret(others, used));
    if (secret != null) {
      boolean generated = set.getSpec().secret() == null;
      (generated && losesData && sharedWith.isEmpty() ? deleted : kept)
          .add(
              "The passwords, in Secret %s%s."
                  .formatted(
                      secret.name(), sharedWith.map(", which %s uses too"::formatted).orElse("")));
    }
    if (spec.takesFinalBackup()) {
      kept.add("A final backup, which is taken first.");
    }
    RelatedObjects related = snapshot.related();
    if (spec.backup() != null) {
      deleted.add("The schedules of spec.backup. Its backups stay in the bucket.");
    }
    var schedules = related.schedules().stream().filter(one -> !Owners.controls(set, one)).toList();
    Stream.of(related.backups(), schedules, related.databases(), related.users())
        .filter(objects -> !objects.isEmpty())
        .map(SetDeletion::describe)
        .forEach(kept::add);
    if (losesData && !related.users().isEmpty()) {
      kept.add(
          "The passwords of those users, for a restore as %s. A new, empty set gets them only if its creator chooses that, or applies it as a manifest."
              .formatted(name));
    }
    return new SetDeletion(
        deleted,
        kept,
        deleteVolumes ? claims : List.of(),
        passwords.filter(_ -> sharedWith.isEmpty()),
        losesData,
        flushesLogs);
  }

  private static Optional<String> findSetWithSecret(List<UnitSet> sets, String secret) {
    return sets.stream()
        .filter(
            set -> set.getSpec().secret() != null && set.getSpec().secret().name().equals(secret))
        .map(set -> set.getMetadata().getName())
        .findFirst();
  }

  /** A user may have created a Secret of the default name, with other keys. */
  private static Optional<String> generatedPasswords(
      UnitSet set, Function<String, Optional<Secret>> secrets) {
    return Optional.ofNullable(set.effectiveSpec().secret())
        .filter(_ -> set.getSpec().secret() == null)
        .map(SecretSpec::name)
        .filter(name ->
            secrets.apply(name).stream()
                .allMatch(
                    found -> found.getMetadata().getLabels().containsKey(Names.LABEL_GENERATED)));
  }

  /** Returns the command that sets a field of the set's spec to false. */
  public static String turnOff(UnitSet set, String field) {
    return "kubectl patch unitset %s -n %s --type merge --patch '{\"spec\":{\"%s\":false}}'"
        .formatted(set.getMetadata().getName(), set.getMetadata().getNamespace(), field);
  }

  private static String describe(List<? extends HasMetadata> objects) {
    HasMetadata first = objects.getFirst();
    return objects.size() == 1
        ? "%s %s.".formatted(first.getKind(), first.getMetadata().getName())
        : "%d objects of kind %s.".formatted(objects.size(), first.getKind());
  }
}
