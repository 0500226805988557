package io.upm.view.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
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
    patch(UnitSet.class, name, setRestart(now));
  }

  /** Triggers the replacement of one Unit's Pod. */
  public void restartUnit(String name, Instant now) {
    patch(Unit.class, name, unitRestart(now));
  }

  public void setPause(String set, boolean pause) {
    patch(UnitSet.class, set, pause(pause));
  }

  /** Applies an edit of a set's spec. */
  public void apply(SetEdit edit) {
    patch(UnitSet.class, edit.editedSet(), edit.patch());
  }

  public static ObjectNode setRestart(Instant now) {
    return annotation(Names.ANNOTATION_RESTART, now.truncatedTo(ChronoUnit.SECONDS).toString());
  }

  public static ObjectNode unitRestart(Instant now) {
    return specField("template", setRestart(now));
  }

  public static ObjectNode passwordRotation(Instant now) {
    return annotation(Names.ANNOTATION_ROTATE_PASSWORD, now.toString());
  }

  public static ObjectNode startup(boolean running) {
    return specField("startup", BooleanNode.valueOf(running));
  }

  public static ObjectNode dataLossAcceptance(String dataClaim) {
    return annotation(Names.ANNOTATION_GIVEN_UP, dataClaim);
  }

  public static ObjectNode pause(boolean pause) {
    return specField("pause", BooleanNode.valueOf(pause));
  }

  /** Returns the patch that sets {@code spec.hibernate}, or removes it. */
  public static ObjectNode hibernation(boolean hibernate) {
    return specField("hibernate", hibernate ? BooleanNode.TRUE : NullNode.getInstance());
  }

  /** Returns the patch that replaces one field of a spec. A null node removes the field. */
  public static ObjectNode specField(String name, JsonNode value) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("spec").set(name, value);
    return patch;
  }

  private static ObjectNode annotation(String key, String value) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(key, value);
    return patch;
  }

  public <T extends HasMetadata> void patch(Class<T> kind, String name, ObjectNode patch) {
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
