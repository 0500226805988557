package io.upm.view.operation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The merge patches that the tool sends. Each sets one field without reading the object first. */
public final class Patches {
  public static final String FIELD_MANAGER = "upm-cli";

  private final KubernetesClient client;
  private final String namespace;

  public Patches(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
  }

  /** Triggers a rolling restart of a set, as a spec change would. */
  public void restartSet(String name, Instant now) {
    patch(UnitSet.class, name, restartPatch(now));
  }

  /** Triggers the replacement of one Unit's Pod. */
  public void restartUnit(String name, Instant now) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").set("template", restartPatch(now));
    patch(Unit.class, name, patch);
  }

  public void setStartup(String unit, boolean running) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("startup", running);
    patch(Unit.class, unit, patch);
  }

  /** Lets a unit start without the data that was lost with its volume. */
  public void acceptDataLoss(String unit, String dataClaim) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(Names.ANNOTATION_GIVEN_UP, dataClaim);
    patch(Unit.class, unit, patch);
  }

  public void setPause(String set, boolean pause) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("pause", pause);
    patch(UnitSet.class, set, patch);
  }

  /** Sets {@code spec.hibernate}, or removes it. */
  public void setHibernate(String set, boolean hibernate) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").put("hibernate", hibernate ? Boolean.TRUE : null);
    patch(UnitSet.class, set, patch);
  }

  /** Applies an edit of a set's spec. */
  public void apply(SetEdit edit) {
    patch(UnitSet.class, edit.editedSet(), edit.patch());
  }

  private static ObjectNode restartPatch(Instant now) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch
        .putObject("metadata")
        .putObject("annotations")
        .put(Names.ANNOTATION_RESTART, now.truncatedTo(ChronoUnit.SECONDS).toString());
    return patch;
  }

  private <T extends HasMetadata> void patch(Class<T> kind, String name, ObjectNode patch) {
    client
        .resources(kind)
        .inNamespace(namespace)
        .withName(name)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(FIELD_MANAGER)
                .build(),
            patch.toString());
  }
}
