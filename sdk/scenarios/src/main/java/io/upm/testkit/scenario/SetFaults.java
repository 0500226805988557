package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** Removes Pods and volumes of a set. Each method returns when their replacements exist. */
record SetFaults(ScenarioSet set, ScenarioNamespace objects) {
  private static final String PVC = "PersistentVolumeClaim";

  /** Sends SIGKILL first, because even a forced deletion gives the engine time to shut down. */
  void killPod(String unit) {
    replace(
        "Pod",
        List.of(unit),
        () -> {
          // The exit code says nothing, because the shell may end with its container.
          assertThat(set.tryExec(unit, "sh", "-c", "echo killing; kill -9 -1").output())
              .contains("killing");
          objects.forceDeletePod(unit);
        });
  }

  /** Doesn't wait for a replacement, because another operation may have removed the unit. */
  void killPodIfRunning(String unit) {
    if (set.tryExec(unit, "sh", "-c", "echo killing; kill -9 -1").output().contains("killing")) {
      objects.forceDeletePod(unit);
    }
  }

  void restartPod(String unit) {
    replace("Pod", List.of(unit), () -> objects.delete("Pod", unit));
  }

  void loseVolumes(List<String> units) {
    List<String> pvcs = units.stream().flatMap(unit -> set.pvcs(unit).stream()).toList();
    replace(
        PVC,
        pvcs,
        () -> {
          pvcs.forEach(pvc -> objects.delete(PVC, pvc));
          replace("Pod", units, () -> units.forEach(objects::forceDeletePod));
        });
  }

  private void replace(String kind, List<String> names, Runnable removal) {
    List<String> before = names.stream().map(name -> uid(kind, name)).toList();
    removal.run();
    for (String name : names) {
      Eventually.passes(
          "%s %s is recreated".formatted(kind, name),
          () -> assertThat(uid(kind, name)).isNotEmpty().isNotIn(before));
    }
  }

  private String uid(String kind, String name) {
    return objects.get(kind, name).at("/metadata/uid").asText();
  }
}
