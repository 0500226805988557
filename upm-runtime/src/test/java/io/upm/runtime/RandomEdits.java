package io.upm.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.TestManifests;
import java.util.List;
import java.util.Random;

/**
 * Generates valid and invalid edits of a UnitSet manifest. Valid edits accumulate. An invalid edit
 * is applied on top of the last valid manifest, and the next valid edit discards it.
 */
final class RandomEdits {
  /**
   * Edits that keep the spec valid; {@code %d} is a number from 1 to 4. None of them empties a map:
   * when {@code {}} replaces entries that server-side apply had set, it leaves null, which the API
   * server then rejects.
   */
  private static final List<String> RIGHT =
      List.of(
          "spec/units=%d",
          "spec/version='1.2.%d'",
          "spec/resources={limits: {cpu: '%1$d', memory: %1$dGi}, requests: {cpu: '1', memory: 1Gi}}",
          "spec/env=[{name: ADM_USER, value: boss}, {name: EXTRA, value: 'v%d'}]",
          "spec/env=[{name: ADM_USER, value: boss}]",
          "spec/externalService={annotations: {n: 'a%d'}}",
          "spec/externalService={type: NodePort}",
          "spec/externalService=",
          "spec/unitService={type: ClusterIP}",
          "spec/unitService={type: NodePort}",
          "spec/unitService=",
          "metadata/labels={tier: 't%d'}",
          "metadata/labels={tier: gold, team: 'x%d'}",
          "metadata/labels=",
          "metadata/annotations={note: 'n%d'}",
          "metadata/annotations=",
          "spec/parameters={max_links: %d00}",
          "spec/parameters={max_links: %d0, checks: STRICT, verbose: true}",
          "spec/parameters=",
          "spec/pause=true",
          "spec/pause=",
          "spec/updateStrategy={rollingUpdate: {partition: %d}}",
          "spec/updateStrategy={rollingUpdate: {maxUnavailable: %d}}",
          "spec/updateStrategy={type: OnDelete}",
          "spec/updateStrategy=",
          "spec/podAntiAffinityPreset=hard",
          "spec/podAntiAffinityPreset=soft",
          "spec/podAntiAffinityPreset=",
          "spec/emptyDir=[{name: scratch, mountPath: /scratch, size: %dGi}]",
          "spec/emptyDir=",
          "spec/sharedConfigName=absent-%d",
          "spec/sharedConfigName=");

  /** Edits that the API server rejects, or that the runtime reports and doesn't apply. */
  private static final List<String> WRONG =
      List.of(
          "spec/units=0",
          "spec/units=-%d",
          "spec/type=other%d",
          "spec/version='9.%d'",
          "spec/version=newest",
          "spec/version=",
          "spec/resources={limits: {memory: %dMi}}",
          "spec/resources={limits: {memory: 1Gi}, requests: {memory: %d00Gi}}",
          "spec/storages/0/size=%dMi",
          "spec/storages/0/size=big",
          "spec/storages/0/mountPath=relative",
          "spec/storages/0/storageClassName=other%d",
          "spec/storages=",
          "spec/secret={name: absent-%d, mountPath: /SECRET_MOUNT}",
          "spec/secret=",
          "spec/env=[{name: ADM_USER, value: nobody%d}]",
          "spec/parameters={max_links: %d0000}",
          "spec/parameters={checks: sometimes}",
          "spec/parameters={unheard_of: %d}",
          "spec/updateStrategy={type: Sometimes}",
          "spec/updateStrategy={rollingUpdate: {maxUnavailable: 0}}",
          "spec/podAntiAffinityPreset=maybe",
          "spec/emptyDir=[{name: data, mountPath: /again, size: %dGi}]",
          "spec/emptyDir=[{name: scratch, mountPath: /DATA_MOUNT, size: %dGi}]",
          "spec/externalService={type: Nonsense}",
          "spec/topology={mode: nonsense}");

  private final Random random;
  private ObjectNode right = TestManifests.tree(TestManifests.SET);

  RandomEdits(long seed) {
    this.random = new Random(seed);
  }

  /** The next manifest, and the change that produced it. */
  record Edit(ObjectNode manifest, String change, boolean isRight) {}

  Edit next() {
    if (random.nextInt(3) == 0) {
      String change = pick(WRONG);
      return new Edit(TestManifests.tree(right.toString(), change), change, false);
    }
    String change = pick(RIGHT);
    right = TestManifests.tree(right.toString(), change);
    return new Edit(right.deepCopy(), change, true);
  }

  /** Returns the last valid manifest, without the settings that could hold back a rollout. */
  Edit settled() {
    right = TestManifests.tree(right.toString(), "spec/pause=", "spec/updateStrategy=");
    return new Edit(right.deepCopy(), "nothing held back", true);
  }

  /** Returns true with a probability of 1 in {@code times}. */
  boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private String pick(List<String> changes) {
    return changes.get(random.nextInt(changes.size())).formatted(1 + random.nextInt(4));
  }
}
