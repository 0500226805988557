package io.upm.runtime.testing;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;

/**
 * Extends an installed CRD as a later release would, until it is closed. A path has dots between
 * its fields, and {@code []} after a list. The API server uses a changed schema after a short
 * delay.
 */
public final class NewerCrd implements AutoCloseable {
  private final KubernetesClient client;
  private final String name;
  private final ArrayNode additions = JsonNodeFactory.instance.arrayNode();
  private final ArrayNode removals = JsonNodeFactory.instance.arrayNode();

  public NewerCrd(KubernetesClient client, String plural) {
    this.client = client;
    this.name = plural + "." + Names.GROUP;
  }

  /** Adds the text field {@code future} to the objects at these paths. */
  public NewerCrd withFutureIn(String... paths) {
    for (String path : paths) {
      String pointer = pointer(path + ".future");
      additions
          .addObject()
          .put("op", "add")
          .put("path", pointer)
          .putObject("value")
          .put("type", "string");
      removals.addObject().put("op", "remove").put("path", pointer);
    }
    return this;
  }

  public NewerCrd withEnumValue(String path, String value) {
    String pointer = pointer(path) + "/enum/0";
    additions.addObject().put("op", "add").put("path", pointer).put("value", value);
    removals.addObject().put("op", "remove").put("path", pointer);
    return this;
  }

  public NewerCrd install() {
    send(additions);
    return this;
  }

  @Override
  public void close() {
    send(removals);
  }

  private void send(ArrayNode patch) {
    if (!patch.isEmpty()) {
      client
          .apiextensions()
          .v1()
          .customResourceDefinitions()
          .withName(name)
          .patch(PatchContext.of(PatchType.JSON), patch.toString());
      patch.removeAll();
    }
  }

  private static String pointer(String path) {
    return "/spec/versions/0/schema/openAPIV3Schema"
        + ("." + path).replace(".", "/properties/").replace("[]", "/items");
  }
}
