package io.upm.operations.planner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeSpec;
import io.upm.api.UpgradeSpec.Stage;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.SetEdit;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Plans the rehearsal of a set's upgrade, and each stage of its online upgrade. */
public record OnlineUpgradePlanner(SetPlanner sets) {
  private static final String REHEARSAL_SUFFIX = "-rehearsal";

  /**
   * What a set is upgraded to.
   *
   * @param parameters those of the engine's preparation
   */
  public record Goal(String version, Optional<String> image, Map<String, String> parameters) {
    public boolean isThatOf(Upgrade upgrade) {
      return version.equals(upgrade.getSpec().version())
          && image.equals(Optional.ofNullable(upgrade.getSpec().image()));
    }
  }

  /** Returns the set's online upgrade, which may have ended. */
  public Optional<Upgrade> findUpgrade() {
    return find(name());
  }

  public Optional<Upgrade> findRehearsal() {
    return find(name() + REHEARSAL_SUFFIX);
  }

  /** One set may have the name of another one's rehearsal. */
  private Optional<Upgrade> find(String name) {
    return NamespaceReader.ifReadable(() -> sets.cluster().find(Upgrade.class, name))
        .flatMap(one -> one)
        .filter(upgrade -> upgrade.getSpec().unitSet().equals(name()));
  }

  /**
   * Whether this version is reached online: it is of another release series, the engine can do
   * that, and nobody has prepared an upgrade in place.
   */
  public boolean isOnline(String version) {
    return needsPreparation(version) && engine().filter(this::offersOnline).isPresent();
  }

  /** Whether an upgrade in place has to begin with the engine's preparation. */
  public boolean needsPreparation(String version) {
    UnitSetSpec spec = set().effectiveSpec();
    Predicate<KnownEngine> changesSeries =
        engine -> {
          List<EngineSpec.Series> target =
              engine.seriesOf(spec.toBuilder().version(version).build()).toList();
          return !target.isEmpty() && !target.equals(engine.seriesOf(spec).toList());
        };
    return EngineVersion.isOlder(spec.version(), version)
        && engine()
            .filter(engine ->
                engine.spec().actions().stream()
                    .anyMatch(action -> action.name().equals(UpgradeActions.PREPARE)))
            .filter(changesSeries)
            .isPresent()
        && !isPreparedFor(version);
  }

  public boolean isPreparedFor(String version) {
    return sets.cluster().list(Unit.class, Map.of(Names.LABEL_SET, name())).stream()
        .anyMatch(
            unit -> unit.getStatus() != null && version.equals(unit.getStatus().preparedFor()));
  }

  /** Plans a rehearsal. One that has ended is deleted first. */
  public OperationPlan rehearse(Goal goal, boolean keep) {
    requireBackups("A rehearsal");
    return create(name() + REHEARSAL_SUFFIX, findRehearsal(), goal, Stage.REHEARSE, keep)
        .warn("The rehearsal needs the memory and the disk space of one more unit.");
  }

  /** Plans the new version beside the old one. */
  public OperationPlan start(Goal goal) {
    if (engine().filter(this::offersOnline).isEmpty()) {
      throw refused("%s has no online upgrade.".formatted(set().getSpec().type()));
    }
    requireBackups("An online upgrade");
    return create(name(), findUpgrade(), goal, Stage.PREPARE, /* keep= */ false)
        .warn(
            "Until the upgrade is finished or cancelled, %s needs twice its resources, refuses schema changes, and applies no Databases or DatabaseUsers."
                .formatted(name()));
  }

  /** Plans the parameters that a waiting upgrade has asked for, with the restart that they need. */
  public OperationPlan applyRequiredParameters(Instant now) {
    Map<String, String> required = requireRunning().getStatus().requiredParameters();
    if (required.isEmpty()) {
      throw refused("The upgrade of %s needs no further parameters.".formatted(name()));
    }
    return sets.patch(parametersPatch(required))
        .mergeIntoWrite(ObjectWrite.merge(set(), Patches.setRestart(now)));
  }

  private JsonNode parametersPatch(Map<String, String> required) {
    var edit = new SetEdit(set());
    new TreeMap<>(required).forEach(edit::parameter);
    return edit.patch();
  }

  public OperationPlan cutOver() {
    Upgrade upgrade = requireMovable(Stage.CUTOVER);
    return stage(upgrade, Stage.CUTOVER)
        .warnIf(
            upgrade.getStatus().writer().equals(name()),
            "Writes pause for some seconds, and then go to version %s. Clients are disconnected once, unless a proxy pools their transactions."
                .formatted(upgrade.getSpec().version()));
  }

  public OperationPlan rollBack() {
    Upgrade upgrade = requireMovable(Stage.PREPARE);
    return stage(upgrade, Stage.PREPARE)
        .warnIf(
            !upgrade.getStatus().writer().equals(name()),
            "Writes pause for some seconds, and then go to version %s again, which has all of them."
                .formatted(upgrade.getStatus().fromVersion()));
  }

  private Upgrade requireMovable(Stage stage) {
    Upgrade upgrade = requireRunning();
    if (set().effectiveSpec().hasVersion(upgrade.getSpec().version())) {
      throw refused(
          "%s is being upgraded itself, so the upgrade can only be finished.".formatted(name()));
    }
    UpgradeProgressStatus status = upgrade.getStatus();
    boolean moves = status.writer().equals(name()) == (stage == Stage.CUTOVER);
    boolean cannotFollow =
        status.phase().compareTo(Phase.FOLLOWING) < 0
            || (status.replication() != null && !status.replication().state().appliesChanges());
    if (moves
        && cannotFollow
        && (upgrade.getSpec().stage() != stage || upgrade.hasFailedAttempt())) {
      throw refused("The writes can't move yet. " + status.message());
    }
    return upgrade;
  }

  /**
   * Plans the first of the two changes that finish an upgrade. {@link #upgradeSet} is the other.
   */
  public OperationPlan finish() {
    Upgrade upgrade = requireRunning();
    if (upgrade.getSpec().stage() != Stage.FINISH && upgrade.getStatus().writer().equals(name())) {
      throw refused(
          "%s still takes the writes with its previous version. Cut over first, or cancel the upgrade."
              .formatted(name()));
    }
    return stage(upgrade, Stage.FINISH);
  }

  /** Plans the finish for a client that goes on to {@link #upgradeSet} without asking again. */
  public OperationPlan finishAtOnce() {
    return finish()
        .warn(
            "This ends the way back. %s is upgraded while %s takes the writes. They then pause once more, and return to %1$s."
                .formatted(name(), requireRunning().copyName()));
  }

  /** Plans the change of the set's own version, once the Upgrade asks for it. */
  public OperationPlan upgradeSet() {
    Upgrade upgrade = requireRunning();
    if (upgrade.getStatus().phase() != Phase.AWAITING_VERSION) {
      throw refused(
          "%s is not prepared for its upgrade. %s"
              .formatted(name(), upgrade.getStatus().message()));
    }
    var edit = new SetEdit(set());
    Optional.ofNullable(upgrade.getSpec().image()).ifPresent(edit::image);
    edit.version(upgrade.getSpec().version());
    // The usual warning about waiting commits doesn't apply to a set without clients.
    return new OperationPlan().write(ObjectWrite.merge(set(), edit.patch()));
  }

  /** Plans the end of an online upgrade or a rehearsal, whose copy is deleted. */
  public OperationPlan cancel(Upgrade upgrade) {
    var plan = new OperationPlan().write(ObjectWrite.delete(upgrade));
    if (upgrade.rehearses() || upgrade.ended() || upgrade.getStatus() == null) {
      return plan;
    }
    if (set().effectiveSpec().hasVersion(upgrade.getSpec().version())) {
      throw refused(
          "%s is being upgraded itself, so the upgrade can only be finished.".formatted(name()));
    }
    return plan.warnIf(
        !upgrade.getStatus().writer().equals(name()),
        "Writes pause for some seconds, and return to the previous version, which has all of them.");
  }

  /** Plans a change of the stage, or the repetition of one that has failed. */
  public static OperationPlan stage(Upgrade upgrade, Stage stage) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", upgrade.getMetadata().getUid());
    ObjectNode spec = patch.putObject("spec");
    spec.set("stage", new JsonMapper().valueToTree(stage));
    if (upgrade.hasFailedAttempt()) {
      spec.put("attempt", Objects.requireNonNullElse(upgrade.getSpec().attempt(), 1) + 1);
    }
    return new OperationPlan().write(ObjectWrite.merge(upgrade, patch));
  }

  /** Returns the set's online upgrade, which has a status. */
  public Upgrade requireRunning() {
    if (set().isUpgradeCopy()) {
      throw refused(
          "%s is the copy of an upgrade. Name the set that is being upgraded.".formatted(name()));
    }
    return findUpgrade()
        .filter(upgrade ->
            !upgrade.ended() && upgrade.getStatus() != null && !upgrade.isMarkedForDeletion())
        .orElseThrow(() -> refused("%s has no running online upgrade.".formatted(name())));
  }

  private OperationPlan create(
      String name, Optional<Upgrade> previous, Goal goal, Stage stage, boolean keep) {
    var plan = new OperationPlan();
    if (previous.filter(one -> !one.ended() || !one.getFinalizers().isEmpty()).isPresent()) {
      throw refused(
          "Upgrade %s to version %s exists. Cancel it first."
              .formatted(name, previous.get().getSpec().version()));
    }
    previous.ifPresent(ended -> plan.write(ObjectWrite.delete(ended)));
    var upgrade = new Upgrade();
    upgrade.setMetadata(
        new ObjectMetaBuilder().withName(name).withNamespace(sets.cluster().namespace()).build());
    upgrade.setSpec(
        new UpgradeSpec(
            name(),
            goal.version(),
            goal.image().orElse(null),
            stage,
            /* attempt= */ null,
            keep ? true : null,
            goal.parameters()));
    return plan.write(ObjectWrite.create(Upgrade.class, upgrade));
  }

  private void requireBackups(String subject) {
    if (set().getSpec().backup() == null) {
      throw refused(
          "%s restores a copy from the set's backups, but %s has no spec.backup. Set that, or upgrade in place with an outage."
              .formatted(subject, name()));
    }
  }

  private boolean offersOnline(KnownEngine engine) {
    return new EngineCapabilities(engine.spec())
        .of(set().effectiveSpec())
        .contains(Kind.ONLINE_UPGRADE);
  }

  private Optional<KnownEngine> engine() {
    return sets.engines().apply(set());
  }

  private static ViewException refused(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }

  private UnitSet set() {
    return sets.set();
  }

  private String name() {
    return set().getMetadata().getName();
  }
}
