package io.upm.host.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.records.capability.ImportCodec;
import io.upm.records.capability.ImportCodec.Step;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.standby.StandbyCodec;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.ImportCapability;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.capability.LogArchiveCapability;
import io.upm.spi.capability.OnlineUpgradeCapability;
import io.upm.spi.capability.RecoveryCapability;
import io.upm.spi.capability.RecoveryParameters;
import io.upm.spi.capability.SnapshotCapability;
import io.upm.spi.capability.StandbyCapability;
import io.upm.spi.capability.TargetSession;
import io.upm.spi.capability.UpgradeCheckCapability;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.StandbyProtocol;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns a capability into the actions that GrpcCalls name. Their names, parameters and results are
 * the wire format: users' objects and the plugins of SPI 0.1.4 have them, so they never change.
 */
public final class CapabilityActions {

  /** The action has no parameters. */
  public record None() {}

  /** The parameters of the action that writes a restore point. */
  public record RestorePointName(
      @JsonPropertyDescription("Name of the restore point.")
          @NotNull
          @Pattern(
              regexp = RecoveryActions.RESTORE_POINT_NAME,
              message = RecoveryActions.RESTORE_POINT_NAME_RULE)
          String name) {}

  /** The parameters of the upgrade check. */
  public record TargetVersion(
      @JsonPropertyDescription("The future spec.version.") @NotBlank String version) {}

  /** The parameters of a Backup that is a snapshot. Only the runtime reads them. */
  public record SnapshotClass(
      @JsonPropertyDescription("VolumeSnapshotClass. Defaults to that of the volume's driver.")
          @Nullable String className) {}

  private CapabilityActions() {}

  public static List<AgentAction<?>> of(Capability capability, EngineDescriptor engine) {
    return switch (capability) {
      case BackupCapability backups ->
          Stream.of(
                  backups.methods(),
                  List.<AgentAction<?>>of(backups.restore(), backups.discard()),
                  backups.others())
              .flatMap(List::stream)
              .toList();
      case LogArchiveCapability archive -> ofArchive(archive);
      case RecoveryCapability recovery -> ofRecovery(recovery);
      case ImportCapability imports -> ofImports(imports);
      case StandbyCapability standby -> ofStandby(standby);
      case ActivityCapability activity -> ofActivity(activity);
      case UpgradeCheckCapability check -> List.of(ofUpgradeCheck(check, engine));
      case SnapshotCapability snapshots -> ofSnapshots(snapshots);
      case OnlineUpgradeCapability upgrade -> OnlineUpgradeActions.of(upgrade);
    };
  }

  private static List<AgentAction<?>> ofSnapshots(SnapshotCapability snapshots) {
    return List.of(
        AdaptedAction.of(
                SnapshotCapability.TAKE_ACTION,
                SnapshotClass.class,
                Engine.RUNNING,
                "As the action of a Backup: takes a snapshot of the data volume.",
                (_, context) ->
                    new ActionResult(
                        "The volume is ready for a snapshot.", snapshots.prepare(context)))
            .cancellable(),
        AdaptedAction.of(
                SnapshotCapability.RESTORE_ACTION,
                SnapshotCapability.RestoreParameters.class,
                Engine.STOPPED,
                "Used by spec.restoreFrom.snapshot: recovers the data of a volume that was created from a snapshot.",
                snapshots::restore)
            .cancellable());
  }

  private static List<AgentAction<?>> ofArchive(LogArchiveCapability archive) {
    var actions = new ArrayList<AgentAction<?>>();
    actions.add(
        AdaptedAction.of(
                BackupProfile.FLUSH_ACTION,
                None.class,
                Engine.RUNNING,
                "Archives the primary's current log, so that any time up to now can be restored.",
                (_, context) -> archive.flush(context))
            .cancellable());
    archive
        .finisher()
        .ifPresent(finisher ->
            actions.add(
                AdaptedAction.of(
                        BackupProfile.FINISH_ACTION,
                        None.class,
                        Engine.STOPPED,
                        "Archives the last logs of a stopped primary, and reports the target that restores every commit.",
                        (_, context) -> encode(finisher.finish(context)))
                    .cancellable()));
    return actions;
  }

  private static ActionResult encode(LogArchiveCapability.FinalPosition end) {
    var values = new HashMap<>(end.details());
    values.put(BackupProfile.FINAL_POSITION, end.until());
    return new ActionResult("every commit is archived, up to the position " + end.until(), values);
  }

  private static List<AgentAction<?>> ofRecovery(RecoveryCapability recovery) {
    var actions = new ArrayList<AgentAction<?>>();
    actions.add(
        AdaptedAction.of(
                RecoveryActions.LIST_ACCIDENTS,
                AccidentQuery.class,
                Engine.RUNNING,
                "Used by upm recover: lists the accidents in the recovery window.",
                (query, context) ->
                    new ActionResult(
                        "The accidents are listed.",
                        RecoveryCodec.encode(recovery.accidents(query, context))))
            .cancellable());
    actions.addAll(recoverySteps(recovery));
    actions.add(
        AdaptedAction.of(
                RecoveryActions.CREATE_RESTORE_POINT,
                RestorePointName.class,
                Engine.RUNNING,
                "Used by upm restore-point: writes a named restore point into the primary's log.",
                (point, context) -> {
                  recovery.createRestorePoint(point.name(), context);
                  return done("Restore point %s is created.".formatted(point.name()));
                })
            .cancellable());
    recovery.replay().ifPresent(restore -> actions.add(replay(restore)));
    return actions;
  }

  private static List<AgentAction<?>> recoverySteps(RecoveryCapability recovery) {
    return List.of(
        recoveryStep(
            RecoveryActions.CHECK,
            Engine.ANY,
            "checks the unit's disk space.",
            withRefusal((request, context) -> {
              recovery.check(request, context);
              return recovery.restoresDirectly()
                  ? new ActionResult("The unit can take part.", RecoveryCodec.encodeDirect())
                  : done("The unit has enough disk space.");
            })),
        recoveryStep(
            recovery.restoresDirectly() ? RecoveryActions.DOWNLOAD : RecoveryActions.EXPORT,
            Engine.RUNNING,
            recovery.restoresDirectly()
                ? "downloads the unit's part of the data."
                : "dumps the data from the temporary server.",
            withRefusal((request, context) ->
                new ActionResult(
                    "The dump is complete.",
                    RecoveryCodec.encode(recovery.export(request, context))))),
        recoveryStep(
            RecoveryActions.LOAD,
            Engine.RUNNING,
            "loads that dump into the primary, and overwrites nothing.",
            withRefusal((request, context) ->
                new ActionResult(
                    "The data are loaded.",
                    RecoveryCodec.encode(recovery.load(request, context))))),
        recoveryStep(
            RecoveryActions.DISCARD,
            Engine.RUNNING,
            "deletes the dump and the staging objects.",
            (request, context) -> {
              recovery.discard(request, context);
              return done("The dump and the staging objects are deleted.");
            }));
  }

  private static AgentAction<RecoveryParameters> recoveryStep(
      String name,
      Engine state,
      String purpose,
      BiFunction<RecoveryParameters, ActionContext, ActionResult> work) {
    return AdaptedAction.of(
            name, RecoveryParameters.class, state, "Used by upm recover: " + purpose, work)
        .cancellable();
  }

  private static <P extends Record> AgentAction<P> replay(AgentAction<P> restore) {
    BiFunction<P, ActionContext, ActionResult> work = withRefusal(restore::run);
    return AdaptedAction.of(
            RecoveryActions.REPLAY,
            restore.descriptor().parameters(),
            Engine.STOPPED,
            "Used by upm recovery: replays further logs into the temporary server.",
            (parameters, context) -> {
              requireInspected(context);
              return work.apply(parameters, context);
            })
        .cancellable()
        .checkedBy((_, context) -> requireInspected(context));
  }

  private static void requireInspected(ActionContext context) {
    if (!RecoveryActions.isInspected(context.instance())) {
      throw PluginException.user(
          "This action replaces its server's data, so it runs only in the temporary set of a Recovery with spec.inspect.");
    }
  }

  /** The runtime repeats each failed call of its own steps, so a refusal must be a result. */
  static <P> BiFunction<P, ActionContext, ActionResult> withRefusal(
      BiFunction<P, ActionContext, ActionResult> work) {
    return (parameters, context) -> {
      try {
        return work.apply(parameters, context);
      } catch (PluginException e) {
        if (e.kind() != PluginException.Kind.USER) {
          throw e;
        }
        String message = String.valueOf(e.getMessage());
        return new ActionResult(message, RecoveryCodec.encodeRefusal(message));
      }
    };
  }

  private static List<AgentAction<?>> ofImports(ImportCapability imports) {
    return List.of(
        importStep(
            Step.CHECK,
            "lists what prevents an import from an outside server, and what it would leave behind.",
            (source, context) -> ImportCodec.encode(imports.check(source, context))),
        importStep(
                Step.START,
                "copies from the source, and starts to follow its changes.",
                (source, context) -> ImportCodec.encode(imports.start(source, context)))
            .cancellable(),
        importStep(
            Step.STATUS,
            "reports the state and the lag, and resumes replication after a restart.",
            (source, context) -> ImportCodec.encode(imports.status(source, context))),
        importStep(
                Step.COMPARE,
                "compares all imported data with the source.",
                (source, context) -> ImportCodec.encode(imports.compare(source, context)))
            .cancellable(),
        importStep(
            Step.CUTOVER,
            "makes the source read-only, applies its last changes, and opens the imported data for writes.",
            (source, context) -> ImportCodec.encode(imports.cutOver(source, context))),
        importStep(
                Step.ABORT,
                "drops the imported data, and removes the import's objects from the source.",
                (source, context) -> abort(imports, source, context))
            .destructive());
  }

  private static AdaptedAction<ImportParameters> importStep(
      Step step, String purpose, BiFunction<ImportParameters, ActionContext, ActionResult> work) {
    return AdaptedAction.of(
        step.action(),
        ImportParameters.class,
        Engine.RUNNING,
        "Used by upm import: " + purpose,
        work);
  }

  private static ActionResult abort(
      ImportCapability imports, ImportParameters source, ActionContext context) {
    if (Boolean.TRUE.equals(source.targetOnly())) {
      return new ActionResult(
          "The import is aborted, and its data is dropped. The source was not contacted.",
          ImportCodec.encodeCleanup(imports.abortOnTarget(source, context)));
    }
    return done(
        imports.abort(source, context)
            ? "The import is aborted, and its data is dropped. The source is as it was before."
            : "The UnitSet has no unfinished import, so no data was dropped.");
  }

  private static List<AgentAction<?>> ofStandby(StandbyCapability standby) {
    return List.of(
        AdaptedAction.of(
                StandbyProtocol.DEMOTE_ACTION,
                None.class,
                standby.stateForDemotion(),
                "Stops the primary's writes and archives its last logs. UPM does this for a switchover to a standby in another cluster.",
                (_, context) ->
                    new ActionResult(
                        "every commit is archived",
                        StandbyCodec.encodeFinalPosition(standby.demote(context))))
            .checkedBy((_, context) -> standby.checkDemotion(context)),
        AdaptedAction.of(
                StandbyProtocol.RESEED_ACTION,
                None.class,
                Engine.STOPPED,
                "Replaces the data of a unit of a set with spec.standbyOf by the source's newest backup. The old data is moved aside.",
                (_, context) -> standby.reseed(context))
            .checkedBy((_, context) -> standby.checkReseeding(context))
            .destructive()
            .cancellable()
            .offeredToUsers());
  }

  private static List<AgentAction<?>> ofActivity(ActivityCapability activity) {
    return Stream.concat(
            activity.cancel().stream()
                .map(signal ->
                    sessionAction(
                        EngineActivity.CANCEL,
                        "Cancels the running statement or task of a session, which stays connected.",
                        signal)),
            activity.terminate().stream()
                .map(signal ->
                    sessionAction(
                        EngineActivity.TERMINATE,
                        "Disconnects a session. Its open transaction is rolled back.",
                        signal)))
        .<AgentAction<?>>map(action -> action)
        .toList();
  }

  private static AgentAction<TargetSession> sessionAction(
      String name, String description, ActivityCapability.Signal signal) {
    return AdaptedAction.of(
            name,
            TargetSession.class,
            Engine.ANY,
            description,
            (session, context) -> {
              if (!signal.send(session, context)) {
                throw PluginException.user(
                    "session %s has ended, belongs to the engine itself, or can't be interrupted safely in this way"
                        .formatted(session.id()));
              }
              return done("session %s was signalled".formatted(session.id()));
            })
        .offeredToUsers();
  }

  private static AgentAction<TargetVersion> ofUpgradeCheck(
      UpgradeCheckCapability check, EngineDescriptor engine) {
    return AdaptedAction.of(
            UpgradeActions.CHECK,
            TargetVersion.class,
            Engine.RUNNING,
            "Checks the running server's data for obstacles to an upgrade to the given version, and changes nothing.",
            (target, context) -> {
              EngineVersion to = supportedVersion(target.version(), engine);
              return new ActionResult(
                  check.check(to, context), Map.of(UpgradeActions.VERSION, to.toString()));
            })
        .offeredToUsers();
  }

  private static EngineVersion supportedVersion(String version, EngineDescriptor engine) {
    return EngineVersion.tryParse(version.strip())
        .filter(engine::serves)
        .orElseThrow(() ->
            PluginException.user(
                new Problem(
                        "spec.parameters.version",
                        version,
                        "a supported version of " + engine.displayName())
                    .sentence()));
  }

  private static ActionResult done(String message) {
    return new ActionResult(message, Map.of());
  }
}
