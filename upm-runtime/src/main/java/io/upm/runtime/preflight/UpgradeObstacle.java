package io.upm.runtime.preflight;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * One reason why UPM can't be upgraded yet.
 *
 * @param object its kind and name, with the namespace
 * @param problem complete sentences that say what is wrong
 * @param remedy complete sentences that say what to do, with any commands on lines of their own
 */
public record UpgradeObstacle(String object, String problem, String remedy) {
  public static UpgradeObstacle of(HasMetadata object, String problem, String remedy) {
    return new UpgradeObstacle(
        "%s %s/%s"
            .formatted(
                object.getKind(),
                object.getMetadata().getNamespace(),
                object.getMetadata().getName()),
        problem,
        remedy);
  }
}
