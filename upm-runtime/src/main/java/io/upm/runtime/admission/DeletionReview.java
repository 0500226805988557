package io.upm.runtime.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.operations.ViewException;
import io.upm.operations.operation.UndrainedSet;
import io.upm.operations.status.ClusterReader;
import io.upm.runtime.engine.SetRef;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * Reviews the deletion of a UnitSet, which GitOps tools and kubectl do without the checks of {@code
 * upm delete}.
 */
record DeletionReview(KubernetesClient client) {
  /**
   * @param isJoined whether the set has joined the cluster of another
   */
  AdmissionValidator.Verdict review(SetRef set, boolean isJoined) {
    var warnings = new ArrayList<String>();
    if (client.secrets().inNamespace(set.namespace()).withName(Names.importSecret(set.name())).get()
        != null) {
      warnings.add(
          "UnitSet %s was importing a database. Its source may retain logs until you drop the objects named upm_import_* there, including a replication slot."
              .formatted(set.name()));
    }
    try {
      if (isJoined) {
        UndrainedSet.check(
                client,
                new ClusterReader(client).read(set.namespace(), set.name()),
                /* deleteVolumes= */ false)
            .ifPresent(warnings::add);
      }
      return new AdmissionValidator.Verdict(List.of(), warnings);
    } catch (ViewException e) {
      return new AdmissionValidator.Verdict(
          List.of(new Problem("operation", "DELETE", String.valueOf(e.getMessage()))), warnings);
    }
  }
}
