package io.upm.view.advice;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.ConditionTypes;
import io.upm.api.FailureCause;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.VolumeNames;
import io.upm.view.Fields;
import io.upm.view.StatusView.Concern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds in one object's status what is not as it should be. Pure. */
public final class Trouble {
  private static final String READY = ConditionTypes.READY;
  private static final String UNKNOWN = "Unknown";

  /** Conditions that are as they should be when they are not true. */
  private static final Set<String> NEGATIVE = Set.of(ConditionTypes.DEGRADED);

  /** Says that something is under way, which is neither good nor bad. */
  private static final String PROGRESSING = ConditionTypes.PROGRESSING;

  /** Stays when the user has changed the engine's passwords, too, as nobody can see that. */
  private static final String NOT_BY_PLUGIN = "NotByPlugin";

  /**
   * The object that something is said about.
   *
   * @param edited the object whose spec a user edits to change this one's, as kubectl takes it: a
   *     Unit's is put back by its UnitSet
   * @param secret name of the Secret with a Unit's passwords; empty when it has none
   * @param facts the fields of its status that advice depends on
   */
  public record Subject(
      String kind, String namespace, String name, String edited, String secret, StatusFacts facts) {
    /** One whose spec is its user's own. */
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
      return kind.toLowerCase(Locale.ROOT) + " " + name;
    }

    public String about() {
      return kind + " " + name;
    }

    /** As kubectl takes it. */
    String resource() {
      return kind.toLowerCase(Locale.ROOT);
    }
  }

  private Trouble() {}

  /**
   * All but "Ready" where something more exact is wrong, and nothing that is merely not known where
   * something is known to be wrong.
   *
   * @param explained whether other objects' conditions already say why this one isn't ready
   */
  public static List<Concern> in(Subject subject, List<Condition> conditions, boolean explained) {
    List<Condition> wrong = conditions.stream().filter(Trouble::wrong).toList();
    for (Condition condition : wrong) {
      // The agent's silence follows from it, and would point to network policies.
      if (Advice.NODE_LOST.equals(condition.getReason())) {
        return List.of(concern(subject, condition));
      }
    }
    List<Condition> exact =
        wrong.stream()
            .filter(condition -> !condition.getType().equals(READY))
            .filter(condition -> !repeatsLimitRange(subject, condition))
            .toList();
    List<Condition> known =
        exact.stream().filter(condition -> !condition.getStatus().equals(UNKNOWN)).toList();
    List<Condition> told = known.isEmpty() ? exact : known;
    if (told.isEmpty() && !explained) {
      told = wrong;
    }
    return told.stream().map(condition -> concern(subject, condition)).toList();
  }

  /** ConfigApplied already says that the default limits are too low. */
  private static boolean repeatsLimitRange(Subject subject, Condition condition) {
    return condition.getType().equals(ConditionTypes.ENGINE_RUNNING)
        && "Blocked".equals(condition.getReason())
        && subject.facts().failureCause().equals(Optional.of(FailureCause.LIMIT_RANGE_TOO_LOW));
  }

  /** What the runtime hasn't seen yet; empty when it has seen the newest generation. */
  public static List<Concern> unseen(HasMetadata object, @Nullable Long observedGeneration) {
    Long generation = object.getMetadata().getGeneration();
    if (generation == null || generation.equals(observedGeneration)) {
      return List.of();
    }
    return List.of(
        new Concern(
            Subject.of(object).about(),
            Concern.WAITING,
            "the runtime sees generation " + generation,
            observedGeneration == null
                ? "It has seen none."
                : "It has seen " + observedGeneration + ".",
            null,
            null,
            Remedy.RUNTIME.about(Subject.of(object))));
  }

  /** What {@code status.waitingFor} says; empty when nothing is awaited. */
  public static List<Concern> waiting(Subject subject, @Nullable Object waitingFor) {
    var concerns = new ArrayList<Concern>();
    if (waitingFor instanceof Map<?, ?> fields && fields.get("predicate") != null) {
      concerns.add(
          new Concern(
              subject.about(),
              Concern.WAITING,
              Fields.text(fields.get("predicate")),
              "",
              Fields.time(fields.get("since")),
              Fields.time(fields.get("deadline")),
              TypedCommands.complete(subject, Fields.text(fields.get("unblock")))));
    }
    return concerns;
  }

  /** What is wrong with single nodes of a topology. */
  public static List<Concern> nodes(Subject subject, @Nullable Object topology) {
    var concerns = new ArrayList<Concern>();
    Fields.entries(topology)
        .forEach((name, node) -> {
          String problem = Fields.text(node.get("problem"));
          if (!problem.isEmpty()) {
            concerns.add(
                Concern.ofNode(subject.about(), name, problem, nodeAdvice(subject, name, node)));
          }
        });
    return concerns;
  }

  private static String nodeAdvice(Subject subject, String name, Map<?, ?> node) {
    return "Failed".equals(node.get("status"))
        ? Remedy.WAIT_FOR_TOPOLOGY.about(subject)
        : Remedy.REACH.about(
            subject,
            Map.of(
                "NAME",
                name,
                "ADDRESS",
                Fields.text(node.get("host")) + ":" + Fields.text(node.get("port"))));
  }

  private static boolean wrong(Condition condition) {
    String type = condition.getType();
    if (type.equals(PROGRESSING) || NOT_BY_PLUGIN.equals(condition.getReason())) {
      return false;
    }
    return NEGATIVE.contains(type) == "True".equals(condition.getStatus());
  }

  private static Concern concern(Subject subject, Condition condition) {
    String reason = Fields.text(condition.getReason());
    String message = Fields.text(condition.getMessage());
    return new Concern(
        subject.about(),
        condition.getType() + "=" + condition.getStatus(),
        reason,
        TypedCommands.complete(subject, message),
        Fields.time(condition.getLastTransitionTime()),
        null,
        Advice.about(subject, condition.getType(), reason, message));
  }
}
