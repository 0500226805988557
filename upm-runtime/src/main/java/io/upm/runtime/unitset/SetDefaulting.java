package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.SslMode;
import io.upm.api.TlsSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.validation.AccountUsers;
import io.upm.runtime.validation.StatelessEngines;
import io.upm.spi.Problem;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.SetDefaults;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the values for the fields that a UnitSet's spec omits. Has no side effects. The rules:
 *
 * <ol>
 *   <li>Values are chosen when the set is created, and recorded. Later they come from that record,
 *       so an upgrade of UPM or of a plugin changes none.
 *   <li>Version, mode, resources and passwords are chosen only for a short manifest, which release
 *       0.1.0 would have refused. Any other manifest keeps its meaning.
 *   <li>Every new database gets a certificate if its engine can use one. An existing set gets one
 *       only on request.
 *   <li>A set grows in its single-unit mode, and changes to its replicated mode once the new units
 *       are ready. A primary would otherwise wait for acknowledgements that nobody can give.
 *   <li>A new set of a {@linkplain StatelessEngines stateless engine} gets one Service for all
 *       units, and an emptyDir unless its spec has a data volume.
 * </ol>
 */
public final class SetDefaulting {
  private static final long MIB = 1L << 20;
  private static final long FALLBACK_MEMORY = 1L << 30;
  private static final long FALLBACK_CPU_MILLIS = 100;

  private final UnitSet set;
  private final UnitSetSpec spec;
  private final Engine engine;
  private final List<Unit> units;
  private final Optional<TopologyState> topology;

  private SetDefaulting(
      UnitSet set, Engine engine, List<Unit> units, Optional<TopologyState> topology) {
    this.set = set;
    this.spec = set.getSpec();
    this.engine = engine;
    this.units = units;
    this.topology = topology;
  }

  /** Returns the set as it would run, for callers that don't know its Units. */
  public static UnitSet effective(UnitSet set, Optional<Engine> engine) {
    return apply(set, choose(set, engine, List.of(), Optional.empty(), Optional::empty));
  }

  /** Returns a copy of the set whose spec has the defaults. */
  public static UnitSet apply(UnitSet set, DefaultsStatus defaults) {
    return set.copyWith(defaults.applyTo(set.getSpec()));
  }

  /**
   * Returns the set's defaults.
   *
   * @param ofRetainedVolume reads the record on the PVC that a deleted set of this name has left
   */
  public static DefaultsStatus choose(
      UnitSet set,
      Optional<Engine> engine,
      List<Unit> units,
      Optional<TopologyState> topology,
      Supplier<Optional<DefaultsStatus>> ofRetainedVolume) {
    // The Units are written before the status, so their record is the newer one.
    Optional<DefaultsStatus> recorded =
        units.stream()
            .sorted(Comparator.comparing(UnitLabels::ordinal))
            .flatMap(unit -> recordedOn(unit).stream())
            .findFirst()
            .or(set::recordedDefaults);
    if (engine.isEmpty()) {
      return recorded.orElse(DefaultsStatus.NONE);
    }
    var defaulting = new SetDefaulting(set, engine.get(), units, topology);
    return defaulting.update(
        recorded.orElseGet(
            () -> isNew(set, units) ? defaulting.initial(ofRetainedVolume) : DefaultsStatus.NONE));
  }

  /** Returns the record in an annotation of a Unit or PVC; empty if it is missing or malformed. */
  static Optional<DefaultsStatus> recordedOn(HasMetadata object) {
    return JsonAnnotations.read(object, Names.ANNOTATION_DEFAULTS, DefaultsStatus.class);
  }

  /** Returns the problems with the names of the fields that the user wrote. */
  public static List<Problem> asWritten(List<Problem> problems, DefaultsStatus defaults) {
    String storage = "spec.storages." + defaults.volume();
    Map<String, String> fields =
        defaults.volume() == null
            ? Map.of()
            : Map.of(
                storage + ".size",
                "spec.storageSize",
                storage + ".storageClassName",
                "spec.storageClassName");
    return problems.stream()
        .map(one -> Boolean.TRUE.equals(defaults.requireTls()) ? nameSslMode(one) : one)
        .map(one ->
            new Problem(fields.getOrDefault(one.field(), one.field()), one.value(), one.allowed()))
        .toList();
  }

  private static Problem nameSslMode(Problem problem) {
    return problem.field().equals("spec.parameters." + SslMode.PARAMETER)
        ? new Problem(
            problem.field() + " (the default with SSL_MODE)", problem.value(), problem.allowed())
        : problem;
  }

  static boolean isNew(UnitSet set, List<Unit> units) {
    return units.isEmpty() && (set.getStatus() == null || set.getStatus().units() == 0);
  }

  private boolean isShortManifest() {
    return spec.version().isEmpty()
        || spec.storageSize() != null
        || (spec.secret() == null && !AccountUsers.required(engine.descriptor(), spec).isEmpty());
  }

  private DefaultsStatus initial(Supplier<Optional<DefaultsStatus>> ofRetainedVolume) {
    Optional<SetDefaults> offered = engine.unitSetDefaults();
    Boolean tls = offersCertificate() ? Boolean.TRUE : null;
    boolean stateless = StatelessEngines.isStateless(engine, spec);
    Boolean sharedService = stateless ? Boolean.TRUE : null;
    if (!isShortManifest() && !(stateless && omitsDataVolume())) {
      return new DefaultsStatus(
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          tls,
          null,
          null,
          Map.of(),
          sharedService,
          null,
          requireTls(spec.version()),
          List.of(),
          /* networkPolicy= */ null,
          Map.of(),
          Map.of());
    }
    // The data on a retained volume belongs to the version that the deleted set ran.
    Optional<DefaultsStatus> retained = ofRetainedVolume.get();
    String version =
        retained
            .map(DefaultsStatus::version)
            .or(this::defaultVersionOfEdition)
            .or(() -> offered.map(SetDefaults::version))
            .orElse(null);
    Limits resources = offered.map(SetDefaults::resources).orElseGet(this::fallbackResources);
    Optional<Modes> modes =
        spec.topology() == null && !choosesModeOtherwise() ? offeredModes() : Optional.empty();
    boolean omitsResources = spec.resources() == null;
    return new DefaultsStatus(
        spec.version().isEmpty() ? version : null,
        modes.map(this::modeOfNewSet).orElse(null),
        modes.map(Modes::singleUnit).orElse(null),
        modes.map(Modes::replicated).orElse(null),
        omitsResources ? resources.memoryBytes() / MIB + "Mi" : null,
        omitsResources ? resources.cpuMillis() + "m" : null,
        /* volume= */ null,
        spec.secret() == null && !engine.descriptor().accounts().isEmpty()
            ? Names.passwordSecret(name())
            : null,
        tls,
        /* certificateSecret= */ null,
        /* serviceAccountName= */ null,
        retained.map(DefaultsStatus::volumeSizes).orElse(Map.of()),
        sharedService,
        /* emptyDir= */ null,
        requireTls(spec.version().isEmpty() ? version : spec.version()),
        List.of(),
        /* networkPolicy= */ null,
        Map.of(),
        Map.of());
  }

  /** Only a new set gets this, because an existing one may have clients without TLS. */
  private @Nullable Boolean requireTls(@Nullable String version) {
    boolean applies =
        SslMode.requiresTls(spec)
            && !isProxyOrTestRestore(set)
            && Optional.ofNullable(version)
                .flatMap(text -> engine.supportedVersion(spec.toBuilder().version(text).build()))
                .filter(parsed -> engine.parameters(parsed).lists(SslMode.PARAMETER))
                .isPresent();
    return applies ? Boolean.TRUE : null;
  }

  private Optional<String> defaultVersionOfEdition() {
    return engine.editions().stream()
        .filter(edition -> edition.name().equals(spec.edition()))
        .map(Edition::defaultVersion)
        .findFirst();
  }

  /** Returns the recorded defaults with the values that follow the spec. */
  private DefaultsStatus update(DefaultsStatus recorded) {
    Optional<Modes> modes =
        Modes.of(recorded).or(() -> asksForDefaultMode() ? offeredModes() : Optional.empty());
    return new DefaultsStatus(
        version(recorded),
        modes.map(known -> mode(known, recorded)).orElse(null),
        modes.map(Modes::singleUnit).orElse(null),
        modes.map(Modes::replicated).orElse(null),
        recorded.memory(),
        recorded.cpu(),
        spec.storageSize() == null ? null : engine.descriptor().dataVolume().name(),
        recorded.secret(),
        tls(recorded),
        issuesCertificate(recorded) ? Names.serverCertificateSecret(name()) : null,
        recorded.serviceAccountName(),
        GrownSizes.of(spec, recorded.volumeSizes(), units),
        recorded.sharedService(),
        emptyDir(recorded),
        recorded.requireTls(),
        recorded.safety(),
        recorded.networkPolicy(),
        recorded.optIn(),
        recorded.accessParameters());
  }

  /** A parameter that enables persistence removes the emptyDir, so validation asks for a volume. */
  private @Nullable String emptyDir(DefaultsStatus recorded) {
    return recorded.sharesService()
            && omitsDataVolume()
            && !StatelessEngines.keepsData(engine, recorded.applyTo(spec))
        ? engine.descriptor().dataVolume().name()
        : null;
  }

  private boolean omitsDataVolume() {
    return spec.storageSize() == null && !spec.hasVolume(engine.descriptor().dataVolume().name());
  }

  /** Follows a completed upgrade, so that removing spec.version again is no downgrade. */
  private @Nullable String version(DefaultsStatus recorded) {
    boolean upgraded =
        recorded.version() != null
            && !spec.version().isEmpty()
            && !units.isEmpty()
            && units.stream()
                .allMatch(unit ->
                    UnitState.isSettled(unit)
                        && UnitState.isReady(unit)
                        && spec.hasVersion(UnitObjects.version(unit)));
    return upgraded ? spec.version() : recorded.version();
  }

  /** The modes of a set with one unit and with several. */
  private record Modes(String singleUnit, String replicated) {
    static Optional<Modes> of(DefaultsStatus recorded) {
      return recorded.singleUnitMode() == null || recorded.replicatedMode() == null
          ? Optional.empty()
          : Optional.of(new Modes(recorded.singleUnitMode(), recorded.replicatedMode()));
    }
  }

  private Optional<Modes> offeredModes() {
    return engine
        .unitSetDefaults()
        .map(offered -> new Modes(offered.singleUnitMode(), offered.replicatedMode()))
        .or(() ->
            engine.descriptor().modes().stream()
                .filter(
                    mode -> !mode.topologyKind().isEmpty() && mode.minimumUnits() <= spec.units())
                .findFirst()
                .map(mode -> new Modes(mode.name(), mode.name())))
        .filter(modes -> !modes.singleUnit().isEmpty());
  }

  private String modeOfNewSet(Modes modes) {
    return hasUnitsFor(modes.replicated()) ? modes.replicated() : modes.singleUnit();
  }

  private String mode(Modes modes, DefaultsStatus recorded) {
    // Any source counts, because each cache may lag behind, and the change must not be reverted.
    boolean wasReplicated =
        Stream.of(recorded.mode(), set.recordedDefaults().map(DefaultsStatus::mode).orElse(null))
                .anyMatch(modes.replicated()::equals)
            || units.stream().anyMatch(unit -> modes.replicated().equals(unit.getSpec().mode()));
    boolean replicasReady =
        topology
            .filter(state ->
                state.ready() && state.nodes().size() >= spec.units() && state.pending().isEmpty())
            .isPresent();
    return wasReplicated || replicasReady || units.isEmpty()
        ? modeOfNewSet(modes)
        : modes.singleUnit();
  }

  private boolean hasUnitsFor(String mode) {
    return spec.units()
        >= Math.max(2, engine.descriptor().mode(mode).map(Mode::minimumUnits).orElse(1));
  }

  private boolean asksForDefaultMode() {
    return spec.topology() != null && spec.topology().mode().isEmpty();
  }

  /** A clone has one server, which needs no topology. */
  private boolean choosesModeOtherwise() {
    return spec.variable(Names.MODE_VARIABLE).isPresent()
        || labels().containsKey(Names.LABEL_MODE)
        || labels().containsKey(Names.LABEL_CLONE);
  }

  /** The sets of a group have their certificates from the group's CA. */
  private boolean issuesCertificate(DefaultsStatus recorded) {
    TlsSpec tls = spec.tls();
    boolean enabled =
        tls == null ? Boolean.TRUE.equals(tls(recorded)) : !Boolean.FALSE.equals(tls.enabled());
    return enabled
        && spec.certificateSecret() == null
        && spec.certificateProfile() == null
        && GroupMembership.of(apply(set, recorded), engine).isEmpty();
  }

  /** Both get their certificate from the database that they belong to. */
  static boolean isProxyOrTestRestore(UnitSet set) {
    return Objects.requireNonNullElse(set.getMetadata().getLabels(), Map.of())
            .containsKey(Names.LABEL_TRIAL)
        || set.getSpec().hasBackend();
  }

  private @Nullable Boolean tls(DefaultsStatus recorded) {
    return DefaultsAdoption.requested(set).contains(DefaultsTable.CERTIFICATE)
            && offersCertificate()
        ? Boolean.TRUE
        : recorded.tls();
  }

  private boolean offersCertificate() {
    return engine.unitSetDefaults().filter(SetDefaults::tls).isPresent()
        && !isProxyOrTestRestore(set);
  }

  private Limits fallbackResources() {
    Limits minimum = engine.descriptor().minimum();
    return new Limits(
        Math.max(FALLBACK_MEMORY, minimum.memoryBytes()),
        Math.max(FALLBACK_CPU_MILLIS, minimum.cpuMillis()));
  }

  private Map<String, String> labels() {
    return Objects.requireNonNullElse(set.getMetadata().getLabels(), Map.of());
  }

  private String name() {
    return set.getMetadata().getName();
  }
}
