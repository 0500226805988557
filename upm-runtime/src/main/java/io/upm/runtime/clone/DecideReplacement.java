package io.upm.runtime.clone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.Backup;
import io.upm.api.CloneStatus.Step;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.api.UpmResource;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.snapshot.VolumeSnapshotContent;
import io.upm.runtime.steps.StepAttempts;
import io.upm.runtime.steps.Write;
import io.upm.runtime.steps.Write.Verb;
import io.upm.runtime.unit.NamedBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the steps that give a clone the data which an attempt has chosen. Has no side effects.
 *
 * <p>A first copy is restored into the clone's own set. A refresh restores, masks and starts it in
 * a staging set, and takes snapshots of that and of the clone. Only then is the clone's set
 * recreated from the new snapshot, or from its own if that fails. Without snapshots, a refresh is a
 * restore in place, which swaps the data last.
 */
record DecideReplacement(CloneRun run) {
  private static final String DISCARD_ACTION = "discard-replaced";
  private static final Duration USERS_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration ROUTING_TIMEOUT = Duration.ofSeconds(10);

  /**
   * A snapshot that the attempt needs.
   *
   * @param support is read only while it doesn't exist
   */
  record NeededSnapshot(
      String namespace,
      String name,
      Optional<SnapshotState> state,
      Optional<SnapshotSupport> support) {}

  CloneDecision stage(
      TemporarySet staging, Optional<String> volumeError, Optional<UnitSet> source) {
    if (staging.set().isPresent()) {
      return run.follow(staging, volumeError, () -> run.enter(Step.SNAPSHOTS));
    }
    return source
        .map(set ->
            run.stay("creating a staging set")
                .with(Verb.CREATE, run.objects().stagingSet(set, run.copy(), run.restoreFrom())))
        .orElseGet(this::sourceIsGone);
  }

  /**
   * @param needed begins with that of the staging set
   * @param content the VolumeSnapshotContent of the first, for a clone in another namespace
   * @param bound its counterpart in that namespace
   */
  CloneDecision takeSnapshots(
      List<NeededSnapshot> needed,
      Optional<VolumeSnapshotContent> content,
      Optional<SnapshotState> bound) {
    var writes = new ArrayList<Write>();
    for (NeededSnapshot one : needed) {
      switch (one.support().orElse(null)) {
        case SnapshotSupport.Missing(String reason) -> {
          return run.fail("No snapshot can be taken, because %s.".formatted(reason));
        }
        case SnapshotSupport.Available volume ->
            writes.add(
                new Write(
                    Verb.CREATE,
                    volume.snapshot(run.objects().metadata(one.namespace(), one.name()))));
        case null -> {}
      }
    }
    List<SnapshotState> states =
        Stream.concat(needed.stream().flatMap(one -> one.state().stream()), bound.stream())
            .toList();
    Optional<String> failure =
        states.stream().flatMap(state -> state.failure(run.now()).stream()).findFirst();
    if (failure.isPresent()) {
      return run.fail(failure.get());
    }
    Optional<SnapshotState> pending = states.stream().filter(state -> !state.isReady()).findFirst();
    if (!writes.isEmpty() || pending.isPresent()) {
      return run.stay("taking snapshots" + pending.map(one -> ": " + one.progress()).orElse(""))
          .with(writes);
    }
    if (run.resource().crossesNamespaces() && bound.isEmpty()) {
      return run.stay("passing the snapshot to the clone's namespace")
          .with(
              content.stream()
                  .flatMap(one -> run.objects().binding(states.getFirst().snapshot(), one).stream())
                  .map(object -> new Write(Verb.CREATE, object))
                  .toList());
    }
    return run.enter(
        Step.REMOVAL,
        run.copy(),
        RestoreFromSpec.ofSnapshot(run.objects().newSnapshot(), /* parameters= */ null));
  }

  /**
   * Frees the clone's name.
   *
   * @param secrets those that its set has generated, which must outlive it
   */
  CloneDecision remove(TemporarySet own, List<PersistentVolumeClaim> claims, List<Secret> secrets) {
    UnitSet set = own.set().orElse(null);
    if (set == null) {
      if (claims.stream()
          .anyMatch(claim ->
              !claim.getMetadata().getLabels().containsKey(Names.LABEL_CLONE)
                  && !claim.isMarkedForDeletion())) {
        return run.fail(
            "The PVCs of a deleted UnitSet %s still exist, and the clone would start with their data. Delete them, or use another name."
                .formatted(run.name()));
      }
      return own.hasNoData() ? run.enter(Step.RESTORE) : run.stay("deleting the previous server");
    }
    if (!Owners.controls(run.resource(), set)) {
      // The garbage collector deletes the set of an earlier Clone of this name.
      boolean isLeaving =
          set.isMarkedForDeletion()
              || Owners.controllerOf(set)
                  .filter(owner -> owner.getKind().equals(run.resource().getKind()))
                  .isPresent();
      return isLeaving
          ? run.stay("deleting the previous UnitSet %s".formatted(run.name()))
          : run.fail(
              "UnitSet %s exists already, and a clone never overwrites data. Use another name."
                  .formatted(run.name()));
    }
    List<Write> kept =
        secrets.stream()
            .filter(secret -> !secret.hasOwnerReferenceFor(run.resource()))
            .map(secret ->
                new Write(
                    Verb.MERGE_METADATA,
                    secret
                        .edit()
                        .editMetadata()
                        .addToOwnerReferences(Owners.reference(run.resource()))
                        .endMetadata()
                        .build()))
            .toList();
    CloneDecision waiting = run.stay("stopping the previous server");
    return set.isMarkedForDeletion() ? waiting : waiting.with(kept).with(Verb.DELETE, set);
  }

  /**
   * @param template the source, or else the staging set
   */
  CloneDecision restore(
      TemporarySet own, Optional<String> volumeError, Optional<UnitSet> template) {
    if (own.set().isEmpty()) {
      return template
          .map(set ->
              run.stay("creating its UnitSet")
                  .with(Verb.CREATE, run.objects().ownSet(set, run.copy(), run.restoreFrom())))
          .orElseGet(this::sourceIsGone);
    }
    return Owners.controls(run.resource(), own.set().get())
        ? run.follow(own, volumeError, run::serve)
        : run.fail("Another UnitSet has taken the name %s.".formatted(run.name()));
  }

  CloneDecision restoreInPlace(
      TemporarySet own,
      Engine engine,
      Optional<Backup> backup,
      Optional<GrpcCall> restore,
      Optional<GrpcCall> discard) {
    String unit = Names.unit(run.name(), 0);
    if (restore.isEmpty()) {
      return backup
          .filter(one -> CatalogCodec.fromObject(one).isPresent())
          .map(one ->
              NamedBackup.call(
                  run.restoreFrom(),
                  engine,
                  one.getSpec(),
                  Objects.requireNonNull(one.getStatus().location()),
                  unit))
          .map(spec ->
              run.stay("restoring")
                  .with(own.set().stream().map(set -> awaitUsers(set, "true")).toList())
                  .with(Verb.CREATE, run.objects().call("restore", spec.overwriting())))
          .orElseGet(
              () -> run.fail("Backup %s was deleted.".formatted(run.restoreFrom().backup())));
    }
    GrpcCallStatus status = restore.get().getStatus();
    if (status == null || !status.ended()) {
      return run.stay("restoring: " + StepAttempts.progressOf(restore.get(), run.now()));
    }
    if (status.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      return run.fail(String.valueOf(status.message()));
    }
    if (!own.isReady()) {
      return run.stay("starting its server");
    }
    if (discard.isEmpty()
        && engine.actions().stream().anyMatch(action -> action.name().equals(DISCARD_ACTION))) {
      var spec =
          new GrpcCallSpec(
              unit,
              engine.descriptor().engine(),
              DISCARD_ACTION,
              null,
              null,
              null,
              null,
              null,
              null);
      return run.stay("deleting the previous data")
          .with(Verb.CREATE, run.objects().call("discard", spec));
    }
    return discard.stream().allMatch(call -> call.getStatus() != null && call.getStatus().ended())
        ? run.serve()
        : run.stay("deleting the previous data");
  }

  /**
   * The restore has locked all logins, so each declared user must be applied again.
   *
   * @param declared the Databases and DatabaseUsers of the clone's set
   */
  CloneDecision applyUsers(
      Optional<SetDefinition> source, List<? extends UpmResource<?, ProvisionStatus>> declared) {
    String since = run.attempt().since();
    var writes = new ArrayList<Write>();
    for (HasMetadata copy : source.map(run.objects()::declarations).orElse(List.of())) {
      if (declared.stream()
          .noneMatch(one ->
              one.getKind().equals(copy.getKind())
                  && one.getMetadata().getName().equals(copy.getMetadata().getName()))) {
        writes.add(new Write(Verb.CREATE, annotated(copy, Names.ANNOTATION_APPLY, since)));
      }
    }
    boolean areApplied = writes.isEmpty();
    for (UpmResource<?, ProvisionStatus> one : declared) {
      if (!since.equals(one.getMetadata().getAnnotations().get(Names.ANNOTATION_APPLY))) {
        writes.add(new Write(Verb.MERGE_METADATA, annotated(one, Names.ANNOTATION_APPLY, since)));
      }
      areApplied &= isAppliedSince(one.getStatus(), since);
    }
    // One that can't be applied says why in its own status.
    return ((areApplied && writes.isEmpty()) || run.hasLasted(USERS_TIMEOUT)
            ? run.enter(Step.CLEANUP)
            : run.stay("giving its declared users their passwords"))
        .with(writes);
  }

  /**
   * Lets clients in, and ends the attempt once they can connect.
   *
   * @param isRouted whether the read-write Service has an endpoint; asked only for a ready set
   */
  CloneDecision finish(TemporarySet own, BooleanSupplier isRouted) {
    Optional<UnitSet> set =
        own.set().filter(one -> run.data().isPresent() && Owners.controls(run.resource(), one));
    CloneDecision waiting = run.stay("routing its Service");
    if (set.filter(UnitSet::awaitsUsers).isPresent()) {
      return waiting.with(List.of(awaitUsers(set.get(), "false")));
    }
    return set.isPresent()
            && own.isReady()
            && !isRouted.getAsBoolean()
            && !run.hasLasted(ROUTING_TIMEOUT)
        ? waiting
        : run.enter(Step.DONE, /* copy= */ null, /* from= */ null);
  }

  private static Write awaitUsers(UnitSet set, String value) {
    return new Write(Verb.MERGE_METADATA, annotated(set, Names.ANNOTATION_AWAITS_USERS, value));
  }

  private static HasMetadata annotated(HasMetadata object, String key, String value) {
    object.setMetadata(object.getMetadata().edit().addToAnnotations(key, value).build());
    return object;
  }

  private static boolean isAppliedSince(@Nullable ProvisionStatus status, String time) {
    return status != null
        && Conditions.isTrue(status.conditions(), ConditionTypes.READY)
        && Stream.concat(
                Stream.ofNullable(status.applied()),
                status.units().stream().flatMap(unit -> Stream.ofNullable(unit.applied())))
            .anyMatch(applied -> !Instant.parse(applied.time()).isBefore(Instant.parse(time)));
  }

  private CloneDecision sourceIsGone() {
    return run.fail("UnitSet %s was deleted.".formatted(run.resource().getSpec().unitSet()));
  }
}
