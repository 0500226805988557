package io.upm.operations.advice;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailureCause;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.VolumeNames;
import io.upm.operations.Fields;
import io.upm.operations.StatusView.Concern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the problems in one object's status. It does no I/O. */
public final class ProblemFinder {
  private static final String READY = ConditionTypes.READY;
  private static final String UNKNOWN = "Unknown";

  /** The conditions that indicate a problem when they are true. */
  private static final Set<String> NEGATIVE_POLARITY = Set.of(ConditionTypes.DEGRADED);

  /** This condition reports work in progress, which is never a problem by itself. */
  private static final String PROGRESSING = ConditionTypes.PROGRESSING;

  /**
   * This reason stays even after the user has changed the engine's passwords by hand, because UPM
   * can't detect that. It is therefore not a problem.
   */
  private static final String NOT_BY_PLUGIN = "NotByPlugin";

  /**
   * The object that a problem is about.
   *
   * @param edited the object that the user must edit, in kubectl's syntax; for a Unit of a set this
   *     is the UnitSet, which would revert edits of the Unit
   * @param secret the name of the Secret with a Unit's passwords; empty if it has none
   * @param facts the status fields that hints depend on
   */
  public record Subject(
      String kind, String namespace, String name, String edited, String secret, StatusFacts facts) {
    /** Creates a subject that the user edits directly. */
    public Subject(String kind, String namespace, String name) {
      this(kind, namespace, name, reference(kind, name), "", StatusFacts.NONE);
    }

    public Subject with(StatusFacts other) {
      return new Subject(kind, namespace, name, edited, secret, other);
    }

    public static Subject of(HasMetadata object) {
      String kind = object.getKind();
      String name = object.getMetadata().getName();
      return new Subject(
          kind,
          object.getMetadata().getNamespace(),
          name,
          (object instanceof Unit unit
                  ? Owners.controllerOf(unit)
                  : Optional.<OwnerReference>empty())
              .map(set -> reference(set.getKind(), set.getName()))
              .orElse(reference(kind, name)),
          object instanceof Unit unit ? secret(unit) : "",
          StatusFacts.of(object));
    }

    private static String secret(Unit unit) {
      return Stream.ofNullable(unit.getSpec())
          .flatMap(spec -> Stream.ofNullable(spec.template()))
          .flatMap(template -> Stream.ofNullable(template.spec()))
          .flatMap(pod -> pod.getVolumes().stream())
          .filter(
              volume -> VolumeNames.SECRET.equals(volume.getName()) && volume.getSecret() != null)
          .map(volume -> Fields.text(volume.getSecret().getSecretName()))
          .findFirst()
          .orElse("");
    }

    boolean isOwned() {
      return !edited.equals(reference(kind, name));
    }

    private static String reference(String kind, String name) {
      return resourceOf(kind) + " " + name;
    }

    /** Other operators have the kinds Backup and Database too. */
    private static String resourceOf(String kind) {
      boolean isAmbiguous = kind.equals("Backup") || kind.equals("Database");
      return kind.toLowerCase(Locale.ROOT) + (isAmbiguous ? ".upm.syntropycloud.io" : "");
    }

    public String displayName() {
      return kind + " " + name;
    }

    /** Returns the resource type in kubectl's syntax. */
    String resource() {
      return resourceOf(kind);
    }
  }

  private ProblemFinder() {}

  /**
   * Returns the problems among the conditions. Ready is omitted if a more specific condition fails,
   * and unknown conditions are omitted if another one is known to fail.
   *
   * @param explained whether other objects' conditions already explain why this one isn't ready
   */
  public static List<Concern> inConditions(
      Subject subject, List<Condition> conditions, boolean explained) {
    List<Condition> problems = conditions.stream().filter(ProblemFinder::isProblem).toList();
    for (Condition condition : problems) {
      // The unreachable agent is only a consequence, and its message would point to network
      // policies.
      if (HintSelector.NODE_NOT_READY.equals(condition.getReason())) {
        return List.of(concern(subject, condition));
      }
    }
    List<Condition> specific =
        problems.stream()
            .filter(condition -> !condition.getType().equals(READY))
            .filter(condition -> !repeatsLimitRange(subject, condition))
            .toList();
    List<Condition> known =
        specific.stream().filter(condition -> !condition.getStatus().equals(UNKNOWN)).toList();
    List<Condition> reported = known.isEmpty() ? specific : known;
    if (reported.isEmpty() && !explained) {
      reported = problems;
    }
    return withoutRetries(reported, conditions).stream()
        .map(condition -> concern(subject, condition))
        .toList();
  }

  /**
   * A failed start is invisible while the next attempt runs, and waiting for that won't help.
   * Between the attempts, another condition has the same cause.
   */
  private static List<Condition> withoutRetries(List<Condition> problems, List<Condition> all) {
    Optional<Condition> failure =
        Conditions.find(all, ConditionTypes.START_FAILED)
            .filter(one -> Conditions.TRUE.equals(one.getStatus()));
    if (failure.isEmpty()) {
      return problems;
    }
    List<Condition> causes =
        problems.stream()
            .filter(one -> !HintSelector.advisesToWait(one.getType(), Fields.text(one.getReason())))
            .toList();
    return causes.isEmpty() ? List.of(failure.get()) : causes;
  }

  /** ConfigApplied already says that the default limits are too low. */
  private static boolean repeatsLimitRange(Subject subject, Condition condition) {
    return condition.getType().equals(ConditionTypes.ENGINE_RUNNING)
        && "Blocked".equals(condition.getReason())
        && subject.facts().failureCause().equals(Optional.of(FailureCause.LIMIT_RANGE_TOO_LOW));
  }

  /** Returns a problem if the runtime has not observed the latest generation yet. */
  public static List<Concern> unobservedGeneration(
      HasMetadata object, @Nullable Long observedGeneration) {
    Long generation = object.getMetadata().getGeneration();
    if (generation == null || generation.equals(observedGeneration)) {
      return List.of();
    }
    return List.of(
        new Concern(
            Subject.of(object).displayName(),
            Concern.WAITING,
            "the UPM runtime has processed generation " + generation + " of the spec",
            observedGeneration == null
                ? "It has not processed this object yet."
                : "It last processed generation " + observedGeneration + ".",
            null,
            null,
            Hint.RUNTIME.render(Subject.of(object))));
  }

  /** Returns {@code status.waitingFor} as a problem, if it is set. */
  public static List<Concern> inWaitingFor(Subject subject, @Nullable Object topologyStatus) {
    var concerns = new ArrayList<Concern>();
    if (topologyStatus instanceof Map<?, ?> status
        && status.get("waitingFor") instanceof Map<?, ?> fields
        && fields.get("predicate") != null) {
      concerns.add(
          new Concern(
                  subject.displayName(),
                  Concern.WAITING,
                  Fields.text(fields.get("predicate")),
                  "",
                  Fields.time(fields.get("since")),
                  Fields.time(fields.get("deadline")),
                  CommandHints.complete(subject, Fields.text(fields.get("unblock"))))
              // Without a deadline it waits for the user. Only the plugin's message says for what.
              .withRemedies(
                  fields.get("deadline") == null
                      ? RemedySelector.forWaitingTopology(status)
                      : List.of()));
    }
    return concerns;
  }

  /** Returns the problems of a topology's individual nodes. */
  public static List<Concern> inNodes(Subject subject, @Nullable Object topology) {
    var concerns = new ArrayList<Concern>();
    Fields.entries(topology)
        .forEach((name, node) -> {
          String problem = Fields.text(node.get("problem"));
          if (!problem.isEmpty()) {
            concerns.add(
                Concern.ofNode(subject.displayName(), name, problem, nodeHint(subject, name, node))
                    .withRemedies(List.of(RemedySelector.logsOf(name))));
          }
        });
    return concerns;
  }

  private static String nodeHint(Subject subject, String name, Map<?, ?> node) {
    return "Failed".equals(node.get("status"))
        ? Hint.WAIT_FOR_TOPOLOGY.render(subject)
        : Hint.REACH.render(
            subject,
            Map.of(
                "NAME",
                name,
                "ADDRESS",
                Fields.text(node.get("host")) + ":" + Fields.text(node.get("port"))));
  }

  private static boolean isProblem(Condition condition) {
    String type = condition.getType();
    if (type.equals(PROGRESSING)
        || type.equals(ConditionTypes.STANDBY)
        || NOT_BY_PLUGIN.equals(condition.getReason())) {
      return false;
    }
    return NEGATIVE_POLARITY.contains(type) == "True".equals(condition.getStatus());
  }

  private static Concern concern(Subject subject, Condition condition) {
    String reason = Fields.text(condition.getReason());
    String message = Fields.text(condition.getMessage());
    return new Concern(
            subject.displayName(),
            condition.getType() + "=" + condition.getStatus(),
            reason,
            CommandHints.complete(subject, message),
            Fields.time(condition.getLastTransitionTime()),
            null,
            HintSelector.hintFor(subject, condition.getType(), reason, message))
        .withRemedies(RemedySelector.remediesFor(subject, condition.getType(), reason));
  }
}
