package io.upm.hub.engines.clone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.ClonedSet;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.MaskScripts;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.CloneLookup;
import io.upm.operations.planner.CloneObstacle;
import io.upm.operations.planner.ClonePlanner;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans a new clone, with the choices and guards of {@code upm clone}. */
final class NewCloneRequest {
  private static final String ALLOWED_PROJECTS = "allowedProjects";

  private final RequestedSet.Finder sets;
  private final UserCluster cluster;
  private final String project;
  private final RequestFields fields;
  private final ClonePlanner planner;
  private final String name;
  private final CloneSpec spec;

  NewCloneRequest(RequestedSet.Finder sets, ApiCall call) {
    this.sets = sets;
    this.cluster = sets.fleet().of(call);
    this.project = call.path("project");
    this.fields =
        call.fields(
            "name",
            "from",
            "fromProject",
            "until",
            "backup",
            "via",
            MaskScripts.FIELD,
            "omit",
            "expiresAfter",
            "refreshSchedule",
            "timeZone",
            ALLOWED_PROJECTS);
    this.planner = new ClonePlanner(cluster.reader(project), Instant.now());
    this.name = ResourcePath.newName(fields, "name", ResourcePath.MAX_NAME_LENGTH);
    this.spec = readSpec();
  }

  private CloneSpec readSpec() {
    var common = new CloneFields(fields, planner);
    List<String> allowed =
        fields.texts(ALLOWED_PROJECTS).stream().map(NewCloneRequest::lowerCase).distinct().toList();
    if (!allowed.isEmpty() && common.script().isEmpty()) {
      throw ApiProblem.invalid(
          ALLOWED_PROJECTS, "Only masked data leave their project, so this needs a script.");
    }
    return new CloneSpec(
        lowerCase(fields.requiredText("from")),
        fields
            .text("fromProject")
            .map(NewCloneRequest::lowerCase)
            .filter(other -> !other.equals(project))
            .orElse(null),
        common.until().orElse(null),
        fields.text("backup").orElse(null),
        fields
            .choice("via", List.of("Snapshot", "Bucket"))
            .map(text -> CloneSpec.Method.valueOf(text.toUpperCase(Locale.ROOT)))
            .orElse(null),
        common.script().orElse(null),
        fields.texts("omit"),
        common.duration("expiresAfter").flatMap(_ -> fields.text("expiresAfter")).orElse(null),
        /* refresh= */ null,
        fields.text("refreshSchedule").orElse(null),
        fields.text("timeZone").orElse(null),
        allowed,
        /* resources= */ null);
  }

  private static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  PlannedChange plan() {
    String other = spec.namespace();
    Optional<? extends HasMetadata> source =
        other == null ? Optional.of(sourceInProject()) : sourceIn(other);
    var _ = KubernetesErrors.forField("name", () -> planner.requireUsableName(name));
    boolean ofMaskedClone = other != null || source.orElseThrow() instanceof Clone;
    PlannedChange change =
        CloneExposure.ofCreation(spec, ofMaskedClone)
            .begin(cluster, "clone.create", project, name, planner.create(name, spec));
    source.ifPresentOrElse(
        change::concerning,
        () ->
            change.warn(
                "You can't view project %s. The clone fails unless %s is a masked clone that allows %s."
                    .formatted(other, spec.unitSet(), project)));
    spec.allowedNamespaces().stream()
        .filter(allowed -> cluster.may(HubPermission.VIEW, ""))
        .filter(allowed -> !cluster.cluster().projectNames().contains(allowed))
        .map("There is no project %s. One that gets this name may copy the clone."::formatted)
        .forEach(change::warn);
    return change
        .takingTime()
        .blame("metadata.name", "name")
        .blame("spec.", "")
        .blame("spec.unitSet", "from")
        .blame("spec.namespace", "fromProject")
        .blame("spec.allowedNamespaces", ALLOWED_PROJECTS)
        .explain(notes())
        .describe(summary(), command());
  }

  /** Returns the Clone of a masked source, because a refresh of that recreates its UnitSet. */
  private HasMetadata sourceInProject() {
    UnitSet set =
        planner
            .cluster()
            .find(UnitSet.class, spec.unitSet())
            .orElseThrow(() ->
                ApiProblem.invalid(
                    "from", "Project %s has no database %s.".formatted(project, spec.unitSet())));
    ClonedSet.of(cluster, set)
        .filter(ClonedSet::isStaging)
        .flatMap(staging -> staging.refusalOf("clone.create"))
        .ifPresent(reason -> {
          throw ApiProblem.invalid("from", reason);
        });
    var engine = new RequestedSet(cluster, set, sets.engines()).requireEngine();
    CloneSupport support = CloneSupport.of(Optional.of(engine));
    if (!support.clonable()) {
      throw ApiProblem.invalid(
          "from", "The plugin for %s can't create clones.".formatted(engine.displayName()));
    }
    if (spec.mask() != null && !support.maskable()) {
      throw ApiProblem.invalid(
          MaskScripts.FIELD, "The plugin for %s can't mask data.".formatted(engine.displayName()));
    }
    CloneObstacle.find(
            set,
            spec.until(),
            spec.backup(),
            spec.via(),
            CloneObstacle.backupsIn(planner.cluster(), set))
        .ifPresent(obstacle -> {
          throw ApiProblem.invalid(obstacle.field(), obstacle.message());
        });
    return new CloneLookup(planner.cluster())
        .findMasked(spec.unitSet())
        .map(HasMetadata.class::cast)
        .orElse(set);
  }

  /** Returns empty if the user may not view that project. The runtime checks the same. */
  private Optional<Clone> sourceIn(String other) {
    if (Stream.of(spec.mask(), spec.until(), spec.backup()).anyMatch(value -> value != null)
        || spec.via() == CloneSpec.Method.BUCKET) {
      throw ApiProblem.invalid(
          "fromProject",
          "Another project gets only the present state of a masked clone, so omit mask, until, backup and via.");
    }
    if (!cluster.may(HubPermission.VIEW, ResourcePath.requireName("Project", other))) {
      return Optional.empty();
    }
    return Optional.of(
        new CloneLookup(cluster.reader(other))
            .findMasked(spec.unitSet())
            .filter(source -> source.getSpec().allowedNamespaces().contains(project))
            .orElseThrow(() ->
                ApiProblem.invalid(
                    "from",
                    "Project %s has no masked clone %s that allows project %s."
                        .formatted(other, spec.unitSet(), project))));
  }

  private String source() {
    return (spec.namespace() == null ? "" : spec.namespace() + "/") + spec.unitSet();
  }

  private String summary() {
    return "Clone %s into the new database %s%s%s%s."
        .formatted(
            source(),
            name,
            spec.backup() == null ? "" : ", from the backup " + spec.backup(),
            spec.until() == null ? "" : ", as of " + spec.until(),
            spec.mask() == null ? "" : ", and mask it with a script");
  }

  private List<String> notes() {
    return Stream.concat(
            Stream.of(
                "The clone has one unit and its own passwords. It runs no jobs and takes no backups.",
                spec.expiresAfter() == null
                    ? "It doesn't expire."
                    : "It is deleted with its volumes after %s.".formatted(spec.expiresAfter())),
            Stream.ofNullable(spec.refreshSchedule())
                .map(cron ->
                    "The schedule %s (%s) replaces its data by a new copy, without further approvals."
                        .formatted(cron, fields.text("timeZone").orElse("Etc/UTC"))))
        .toList();
  }

  private ShellCommand command() {
    return ShellCommand.upm("clone", source(), name)
        .option("--until", Optional.ofNullable(spec.until()))
        .option("--backup", Optional.ofNullable(spec.backup()))
        .option("--via", Optional.ofNullable(spec.via()).map(via -> lowerCase(via.name())))
        .option("--mask", Optional.ofNullable(spec.mask()).map(_ -> CloneFields.SCRIPT_FILE))
        .option("--omit", joined(spec.omit()))
        .option("--expires", Optional.ofNullable(spec.expiresAfter()))
        .option("--refresh-schedule", Optional.ofNullable(spec.refreshSchedule()))
        .option("--time-zone", Optional.ofNullable(spec.timeZone()))
        .option("--allow-namespace", joined(spec.allowedNamespaces()))
        .in(project);
  }

  private static Optional<String> joined(List<String> words) {
    return words.stream().reduce((first, next) -> first + "," + next);
  }
}
