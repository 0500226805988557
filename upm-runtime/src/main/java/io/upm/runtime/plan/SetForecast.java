package io.upm.runtime.plan;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.plan.PlanView.Fate;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.FileChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.UnitPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.AgentImage;
import io.upm.runtime.unit.DecideUnit;
import io.upm.runtime.unit.UnitDecision;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitView;
import io.upm.runtime.unitset.Forecast;
import io.upm.runtime.unitset.UpgradeForecast;
import io.upm.runtime.validation.EndOfLife;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.Sizes;
import io.upm.spi.Problem;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterCatalog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Predicts the effect of a changed UnitSet on its Pods, Services, PVCs and configuration, using the
 * reconcilers' own decision functions. It does no I/O.
 */
public final class SetForecast {
  /** A placeholder: the agent image doesn't affect whether a Pod is replaced. */
  private static final AgentImage NO_AGENT = new AgentImage("", false);

  /** Matches the separator after a parameter's name in a configuration line. */
  private static final Pattern AFTER_NAME = Pattern.compile("[ =:]+");

  private final PlanInput input;
  private final Forecast.Outcome outcome;
  private final Map<String, Unit> before;

  public SetForecast(PlanInput input) {
    this.input = input;
    this.outcome = Forecast.of(input.view());
    this.before =
        input.view().units().stream()
            .collect(Collectors.toMap(unit -> unit.getMetadata().getName(), unit -> unit));
  }

  /** Returns the whole plan, with the given change to the object itself. */
  public ObjectPlan plan(Verb verb, List<FieldChange> fields) {
    UnitSet set = input.view().set();
    return new ObjectPlan(
        set.getKind(),
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        verb,
        fields,
        problems(),
        notes(),
        units(),
        files());
  }

  public List<String> problems() {
    return outcome.problems().stream().map(Problem::sentence).toList();
  }

  public List<UnitPlan> units() {
    if (!outcome.problems().isEmpty() || !outcome.standstill().isEmpty()) {
      return List.of();
    }
    List<String> order = order();
    var plans = new ArrayList<UnitPlan>();
    Stream.concat(outcome.units().stream(), outcome.removed().stream().map(before::get))
        .sorted(Comparator.comparing(UnitLabels::ordinal))
        .map(unit -> plan(unit, order))
        // Such a unit has no Pod that could keep running.
        .filter(plan -> !(hibernates() && plan.fate() == Fate.KEPT))
        .forEach(plans::add);
    return plans;
  }

  public List<String> notes() {
    var notes = new ArrayList<String>();
    if (!outcome.standstill().isEmpty()) {
      notes.add("no change is applied: " + outcome.standstill());
      return notes;
    }
    UnitSet set = input.view().set();
    input
        .view()
        .engines()
        .engine()
        .flatMap(engine -> IndependentUnits.warning(set, set.getSpec().units(), engine))
        .ifPresent(notes::add);
    input.view().engines().engine().flatMap(this::independenceNote).ifPresent(notes::add);
    input
        .view()
        .engines()
        .engine()
        .flatMap(engine -> EndOfLife.warning(set.getSpec(), engine, input.view().now()))
        .ifPresent(notes::add);
    if (hibernates() && outcome.problems().isEmpty() && units().isEmpty()) {
      notes.add("the set stays hibernated");
    }
    if (!outcome.refusal().isEmpty()) {
      notes.add(outcome.refusal());
    }
    if (outcome.removed().contains(source())) {
      notes.add(
          "%s is the primary, so a remaining unit takes over before it is removed"
              .formatted(source()));
    }
    notes.addAll(UpgradeForecast.steps(input.view()));
    List<String> replaced =
        units().stream().filter(unit -> unit.fate() == Fate.REPLACED).map(UnitPlan::name).toList();
    input
        .view()
        .topology()
        .state()
        .flatMap(state -> state.blockedCommits().warning(replaced, state.source()))
        .ifPresent(notes::add);
    Set<String> existing =
        input.services().stream()
            .map(service -> service.getMetadata().getName())
            .collect(Collectors.toSet());
    outcome.services().stream()
        .map(SetForecast::name)
        .filter(name -> !existing.contains(name))
        .forEach(name -> notes.add("Service %s is created".formatted(name)));
    outcome
        .surplus()
        .forEach(service -> notes.add("Service %s is deleted".formatted(name(service))));
    for (Unit unit : outcome.units()) {
      notes.addAll(claimNotes(unit));
    }
    if (units().stream().anyMatch(this::isReconfiguredInPlace)) {
      notes.add(
          files().stream().anyMatch(this::needsRestart)
              ? "on units that keep running, the new configuration takes effect after a restart"
              : "on units that keep running, the new configuration takes effect immediately");
    }
    return notes;
  }

  /** It is only for a change that adds such a unit. A proxy's units have no data. */
  private Optional<String> independenceNote(Engine engine) {
    UnitSet set = input.view().set();
    boolean applies =
        outcome.units().size() > Math.max(1, before.size())
            && engine.proxy().isEmpty()
            && !engine.backups().isEmpty()
            && outcome.units().stream()
                .allMatch(unit -> IndependentUnits.isChosenFor(unit, engine));
    return Optional.of(
            "its units are independent servers, and nothing is replicated. Connection Secrets, declared databases and users, and the set's backups use only %s, but a Service of the whole set leads to any unit"
                .formatted(Names.unit(set.getMetadata().getName(), 0)))
        .filter(_ -> applies);
  }

  /** Returns the changed configuration files. Units with identical changes are grouped. */
  public List<FileChange> files() {
    if (!outcome.problems().isEmpty() || !outcome.standstill().isEmpty()) {
      return List.of();
    }
    var unitsByChange = new LinkedHashMap<Map.Entry<String, List<String>>, List<String>>();
    for (Unit unit : outcome.units()) {
      String name = unit.getMetadata().getName();
      Optional<String> oldDocument =
          input
              .childrenOf(name)
              .configMap()
              .map(ConfigMap::getData)
              .map(data -> data.get(Names.KEY_INSTANCE));
      Optional<String> newDocument = document(unit);
      if (oldDocument.isPresent() && newDocument.isPresent()) {
        Engine engine = input.view().engines().engine().orElseThrow();
        new ConfigForecast(input.currentEngine().orElse(engine), engine, input.renderer())
            .changes(oldDocument.get(), newDocument.get())
            .forEach((file, lines) ->
                unitsByChange
                    .computeIfAbsent(Map.entry(file, lines), change -> new ArrayList<>())
                    .add(name));
      }
    }
    return unitsByChange.entrySet().stream()
        .map(entry ->
            new FileChange(entry.getValue(), entry.getKey().getKey(), entry.getKey().getValue()))
        .toList();
  }

  /** Whether any changed line is something other than a dynamic parameter. */
  private boolean needsRestart(FileChange file) {
    Optional<ParameterCatalog> catalog =
        input
            .view()
            .engines()
            .engine()
            .flatMap(engine ->
                engine.supportedVersion(input.view().set().getSpec()).map(engine::parameters));
    return file.lines().stream()
        .map(line -> AFTER_NAME.split(line.substring(1).strip(), 2)[0])
        .filter(word -> !word.isEmpty() && !word.startsWith("#"))
        .anyMatch(word ->
            catalog
                .flatMap(known -> known.find(word))
                .filter(parameter -> parameter.impact() == Impact.DYNAMIC)
                .isEmpty());
  }

  /** Whether the unit's configuration files change while its engine keeps running. */
  private boolean isReconfiguredInPlace(UnitPlan unit) {
    return (unit.fate() == Fate.KEPT || unit.fate() == Fate.RESIZED)
        && files().stream().anyMatch(file -> file.units().contains(unit.name()));
  }

  /** Returns the created units, then the replaced ones, then the removed ones. */
  private List<String> order() {
    List<String> created =
        outcome.units().stream()
            .map(unit -> unit.getMetadata().getName())
            .filter(name -> !before.containsKey(name))
            .toList();
    return Stream.of(created, outcome.changed(), outcome.removed()).flatMap(List::stream).toList();
  }

  private UnitPlan plan(Unit unit, List<String> order) {
    String name = unit.getMetadata().getName();
    Fate fate = fate(unit);
    int turn =
        fate == Fate.KEPT || fate == Fate.HELD_BACK || fate == Fate.RESIZED
            ? 0
            : order.indexOf(name) + 1;
    return new UnitPlan(name, fate, turn, explain(unit, fate));
  }

  private Fate fate(Unit unit) {
    String name = unit.getMetadata().getName();
    if (outcome.removed().contains(name)) {
      return Fate.REMOVED;
    }
    if (!before.containsKey(name)) {
      return Fate.MADE;
    }
    // The primary's Unit gets the change last.
    if (hibernates()) {
      return input.childrenOf(name).pod().isPresent() ? Fate.REMOVED : Fate.KEPT;
    }
    if (before.get(name).getSpec().hibernates()) {
      return Fate.MADE;
    }
    if (outcome.left().contains(name)) {
      return Fate.HELD_BACK;
    }
    PodStep step = decide(unit, input.childrenOf(name)).pod();
    return switch (step) {
      case PodStep.Create create -> Fate.MADE;
      case PodStep.Delete delete -> Fate.REPLACED;
      case PodStep.Wait wait -> Fate.HELD_BACK;
      case PodStep.Resize resize -> Fate.RESIZED;
      case PodStep.Keep keep -> keep.current() ? Fate.KEPT : Fate.HELD_BACK;
    };
  }

  private boolean hibernates() {
    UnitSetSpec spec = input.view().set().getSpec();
    return spec.hibernate() && !spec.pause();
  }

  private String explain(Unit unit, Fate fate) {
    String name = unit.getMetadata().getName();
    boolean source = name.equals(source());
    return switch (fate) {
      case HELD_BACK ->
          outcome.left().contains(name)
              ? "waiting for " + outcome.waitingFor()
              : blockingReason(unit);
      case REPLACED -> source ? "it is the primary, so it goes last" : "";
      case MADE -> before.containsKey(name) ? "the unit has no Pod" : "";
      case REMOVED ->
          hibernates() && !outcome.removed().contains(name)
              ? "the set hibernates, and keeps its volumes"
              : "";
      case KEPT, RESIZED -> "";
    };
  }

  private String blockingReason(Unit unit) {
    UnitView.Children children = input.childrenOf(unit.getMetadata().getName());
    UnitDecision decision = decide(unit, children);
    return decision
        .awaited()
        .map(UnitDecision.Awaited::message)
        .orElseGet(() -> decision.pod() instanceof PodStep.Wait wait ? wait.reason() : "");
  }

  private String source() {
    return input.view().topology().state().map(state -> state.source()).orElse("");
  }

  private UnitDecision decide(Unit unit, UnitView.Children children) {
    return DecideUnit.decide(
        new UnitView(
            unit,
            input.view().engines().engine(),
            UnitView.Sources.NONE,
            children,
            UnitView.UnitPlacement.NONE,
            Optional.empty(),
            NO_AGENT,
            Optional.empty(),
            /* snapshot= */ Optional.empty(),
            /* copies= */ List.of(),
            input.view().now()));
  }

  /** Returns the instance document that the unit will have once its Pod matches the template. */
  private Optional<String> document(Unit unit) {
    UnitView.Children now = input.childrenOf(unit.getMetadata().getName());
    var later = new UnitView.Children(Optional.<Pod>empty(), now.configMap(), now.claims());
    return decide(unit, later)
        .configMap()
        .map(ConfigMap::getData)
        .map(data -> data.get(Names.KEY_INSTANCE));
  }

  private List<String> claimNotes(Unit unit) {
    var notes = new ArrayList<String>();
    String name = unit.getMetadata().getName();
    for (PersistentVolumeClaim desired : decide(unit, input.childrenOf(name)).claims()) {
      PersistentVolumeClaim live = input.claimsOf(name).get(desired.getMetadata().getName());
      String size = size(desired);
      if (live == null) {
        notes.add("PVC %s of %s is created".formatted(desired.getMetadata().getName(), size));
      } else if (!size.equals(size(live))) {
        notes.add(
            "PVC %s %s: %s -> %s"
                .formatted(
                    desired.getMetadata().getName(),
                    isLarger(size, size(live)) ? "grows" : "is recreated",
                    size(live),
                    size));
      }
    }
    return notes;
  }

  private static boolean isLarger(String size, String current) {
    return Sizes.parse(size)
        .flatMap(
            desired -> Sizes.parse(current).map(currentSize -> desired.compareTo(currentSize) > 0))
        .orElse(true);
  }

  private static String size(PersistentVolumeClaim claim) {
    Map<String, Quantity> requests = claim.getSpec().getResources().getRequests();
    Quantity size = requests == null ? null : requests.get("storage");
    return size == null ? "" : size.toString();
  }

  private static String name(Service service) {
    return service.getMetadata().getName();
  }
}
