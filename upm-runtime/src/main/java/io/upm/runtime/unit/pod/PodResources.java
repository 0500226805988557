package io.upm.runtime.unit.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.upm.api.ResourceSpec;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.validation.ResourceRules;
import io.upm.spi.engine.Limits;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a container's resources in the template, in the Pod's spec and in its status. Has no
 * side effects.
 */
public final class PodResources {
  /** The resources that Kubernetes can resize in place. */
  private static final Set<String> RESIZABLE = Set.of("cpu", "memory");

  private PodResources() {}

  /** The progress of an in-place resize. */
  public sealed interface Progress {
    /** The Pod's spec doesn't have the new resources yet. */
    record NotRequested() implements Progress {}

    /** The kubelet is resizing the container. */
    record InProgress(String message) implements Progress {}

    /** The node doesn't have the capacity now. */
    record Deferred(String reason, String since) implements Progress {}

    /** The resize is impossible on this node. */
    record Infeasible(String reason) implements Progress {}

    /** The container has the new resources. */
    record Done() implements Progress {}
  }

  /** Returns the container's current limits: those that the kubelet reports, or else the spec's. */
  public static Limits limits(Pod pod, String container) {
    ResourceRequirements resources =
        status(pod, container)
            .map(ContainerStatus::getResources)
            .filter(actual -> actual.getLimits() != null && !actual.getLimits().isEmpty())
            .or(() -> find(pod, container).map(Container::getResources))
            .orElse(null);
    return resources == null || resources.getLimits() == null
        ? Limits.NONE
        : ResourceRules.limits(new ResourceSpec(resources.getLimits(), Map.of()));
  }

  /** Applies Kubernetes' default: a request that isn't set equals the limit. */
  public static ResourceRequirements effective(@Nullable ResourceRequirements template) {
    var effective = new ResourceRequirements();
    if (template != null) {
      var requests = new TreeMap<>(orEmpty(template.getLimits()));
      requests.putAll(orEmpty(template.getRequests()));
      effective.setLimits(new TreeMap<>(orEmpty(template.getLimits())));
      effective.setRequests(requests);
    }
    return effective;
  }

  /**
   * Returns why a running Pod can't be resized in place, or empty if that can be attempted.
   *
   * @param before the resources that it was created with or last resized to
   * @param desired the new resources
   */
  public static Optional<String> whyNotResizable(
      Pod pod, String container, ResourceRequirements before, ResourceRequirements desired) {
    for (boolean limits : new boolean[] {true, false}) {
      Map<String, BigDecimal> old = amounts(before, limits);
      Map<String, BigDecimal> next = amounts(desired, limits);
      for (Map.Entry<String, BigDecimal> amount : old.entrySet()) {
        BigDecimal value = next.get(amount.getKey());
        if (value == null) {
          return Optional.of("a limit or request of %s is removed".formatted(amount.getKey()));
        }
      }
      for (Map.Entry<String, BigDecimal> amount : next.entrySet()) {
        boolean same = amount.getValue().equals(old.get(amount.getKey()));
        if (!same && !RESIZABLE.contains(amount.getKey())) {
          return Optional.of("%s can't be changed while a Pod runs".formatted(amount.getKey()));
        }
      }
    }
    BigDecimal memory = amounts(desired, true).get("memory");
    // The container may already have more than before, if a resize is reverted while in progress.
    if (shrinks(amounts(before, true).get("memory"), memory)
        || shrinks(BigDecimal.valueOf(limits(pod, container).memoryBytes()), memory)) {
      return Optional.of("the memory limit decreases, and the engine may still use the old amount");
    }
    return qualityOfService(pod, "", desired).equals(qualityOfService(pod, container, desired))
        ? Optional.empty()
        : Optional.of("the Pod's QoS class would change");
  }

  public static Progress progress(Pod pod, String container, ResourceRequirements desired) {
    Optional<ResourceRequirements> requested = find(pod, container).map(Container::getResources);
    if (requested.isEmpty() || !satisfies(requested.get(), desired)) {
      return new Progress.NotRequested();
    }
    Optional<PodCondition> pending = condition(pod, "PodResizePending");
    if (pending.isPresent()) {
      String reason = text(pending.get().getMessage(), "the kubelet gave no reason");
      return "Deferred".equals(pending.get().getReason())
          ? new Progress.Deferred(reason, text(pending.get().getLastTransitionTime(), ""))
          : new Progress.Infeasible(reason);
    }
    boolean actual =
        status(pod, container)
            .map(ContainerStatus::getResources)
            .map(resources -> satisfies(resources, desired))
            .orElse(false);
    Optional<PodCondition> inProgress = condition(pod, "PodResizeInProgress");
    if (actual && inProgress.isEmpty()) {
      return new Progress.Done();
    }
    return new Progress.InProgress(
        inProgress
            .map(PodCondition::getMessage)
            .filter(message -> !message.isEmpty())
            .map(message -> "the kubelet is trying to resize the container: " + message)
            .orElse("the kubelet is resizing the container"));
  }

  /** Returns the strategic merge patch that requests the new resources. */
  public static String patch(Pod pod, String container, ResourceRequirements desired) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("uid", pod.getMetadata().getUid());
    ObjectNode one = patch.putObject("spec").putArray("containers").addObject();
    one.put("name", container);
    one.set("resources", CanonicalJson.tree(desired));
    return patch.toString();
  }

  public static boolean sameMemory(ResourceRequirements one, ResourceRequirements other) {
    BigDecimal before = amounts(one, true).getOrDefault("memory", BigDecimal.ZERO);
    return before.equals(amounts(other, true).getOrDefault("memory", BigDecimal.ZERO));
  }

  private static boolean satisfies(ResourceRequirements actual, ResourceRequirements desired) {
    return contains(amounts(actual, true), amounts(desired, true))
        && contains(amounts(actual, false), amounts(desired, false));
  }

  /** Ignores resources that others have added, such as a LimitRange. */
  private static boolean contains(Map<String, BigDecimal> actual, Map<String, BigDecimal> desired) {
    return desired.entrySet().stream()
        .allMatch(amount -> amount.getValue().equals(actual.get(amount.getKey())));
  }

  private static boolean shrinks(@Nullable BigDecimal before, @Nullable BigDecimal after) {
    return after != null && before != null && after.compareTo(before) < 0;
  }

  /**
   * Returns the Pod's QoS class if one container had other resources.
   *
   * @param changed the name of that container; empty for none
   */
  private static String qualityOfService(Pod pod, String changed, ResourceRequirements resources) {
    boolean any = false;
    boolean guaranteed = true;
    for (Container container :
        Stream.concat(
                pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
            .toList()) {
      ResourceRequirements containerResources =
          changed.equals(container.getName())
              ? merged(container.getResources(), resources)
              : effective(container.getResources());
      for (String name : RESIZABLE) {
        BigDecimal limit = amounts(containerResources, true).get(name);
        BigDecimal request = amounts(containerResources, false).get(name);
        any |= limit != null || request != null;
        guaranteed &= limit != null && limit.equals(request);
      }
    }
    return guaranteed ? "Guaranteed" : any ? "Burstable" : "BestEffort";
  }

  private static ResourceRequirements merged(
      @Nullable ResourceRequirements live, ResourceRequirements desired) {
    ResourceRequirements merged = effective(live);
    merged.getLimits().putAll(orEmpty(desired.getLimits()));
    merged.getRequests().putAll(orEmpty(desired.getRequests()));
    return merged;
  }

  private static Map<String, BigDecimal> amounts(ResourceRequirements resources, boolean limits) {
    return ResourceRules.amounts(orEmpty(limits ? resources.getLimits() : resources.getRequests()));
  }

  private static Map<String, Quantity> orEmpty(@Nullable Map<String, Quantity> map) {
    return map == null ? Map.of() : map;
  }

  private static Optional<Container> find(Pod pod, String name) {
    return pod.getSpec() == null
        ? Optional.empty()
        : pod.getSpec().getContainers().stream()
            .filter(container -> name.equals(container.getName()))
            .findFirst();
  }

  private static Optional<ContainerStatus> status(Pod pod, String name) {
    return pod.getStatus() == null
        ? Optional.empty()
        : pod.getStatus().getContainerStatuses().stream()
            .filter(status -> name.equals(status.getName()))
            .findFirst();
  }

  private static Optional<PodCondition> condition(Pod pod, String type) {
    return pod.getStatus() == null
        ? Optional.empty()
        : pod.getStatus().getConditions().stream()
            .filter(one -> type.equals(one.getType()) && "True".equals(one.getStatus()))
            .findFirst();
  }

  private static String text(@Nullable String value, String otherwise) {
    return value == null || value.isEmpty() ? otherwise : value;
  }
}
