package io.upm.runtime.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a server-side dry run, including admission, to learn what an object would become. It uses
 * server-side apply, or the merge patch of client-side apply for objects that {@code kubectl apply}
 * created.
 */
public final class DryRun {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String DEFAULT_MANAGER = "kubectl";
  private static final JsonMapper JSON = new JsonMapper();

  private final KubernetesClient client;

  public DryRun(KubernetesClient client) {
    this.client = client;
  }

  /**
   * An object before and after the dry run.
   *
   * @param before the live object; empty if it doesn't exist
   */
  public record Result(Optional<JsonNode> before, JsonNode after) {}

  /**
   * Runs the dry run.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API server rejects the
   *     manifest
   */
  public Result run(HasMetadata manifest) {
    GenericKubernetesResource desired =
        Serialization.unmarshal(Serialization.asJson(manifest), GenericKubernetesResource.class);
    Resource<GenericKubernetesResource> resource = client.resource(desired);
    GenericKubernetesResource live = resource.get();
    if (live == null) {
      return new Result(
          Optional.empty(), tree(serverSideApply(resource, desired, DEFAULT_MANAGER)));
    }
    Map<String, String> annotations = live.getMetadata().getAnnotations();
    String lastApplied = annotations == null ? null : annotations.get(LAST_APPLIED);
    GenericKubernetesResource after =
        lastApplied == null
            ? serverSideApply(resource, desired, fieldManager(live))
            : resource.patch(
                new PatchContext.Builder()
                    .withPatchType(PatchType.JSON_MERGE)
                    .withFieldManager(DEFAULT_MANAGER)
                    .withFieldValidation("Strict")
                    .withDryRun(List.of("All"))
                    .build(),
                mergePatch(parse(lastApplied), tree(desired)).toString());
    return new Result(Optional.of(tree(live)), tree(after));
  }

  private static GenericKubernetesResource serverSideApply(
      Resource<GenericKubernetesResource> resource,
      GenericKubernetesResource desired,
      String manager) {
    return resource.patch(
        new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(manager)
            .withForce(true)
            .withDryRun(List.of("All"))
            .build(),
        Serialization.asJson(desired));
  }

  /**
   * Returns the manager that applied the object. Fields that were removed from the manifest are
   * only deleted under the same manager.
   */
  private static String fieldManager(GenericKubernetesResource live) {
    return live.getMetadata().getManagedFields().stream()
        .filter(entry -> "Apply".equals(entry.getOperation()))
        .filter(entry -> entry.getSubresource() == null || entry.getSubresource().isEmpty())
        .map(ManagedFieldsEntry::getManager)
        .findFirst()
        .orElse(DEFAULT_MANAGER);
  }

  /**
   * Builds the patch that {@code kubectl apply} sends: the manifest, with null for each field that
   * was removed since the last apply.
   */
  static ObjectNode mergePatch(JsonNode lastApplied, JsonNode desired) {
    ObjectNode patch = desired.deepCopy();
    for (Map.Entry<String, JsonNode> field : lastApplied.properties()) {
      JsonNode now = patch.path(field.getKey());
      if (now.isMissingNode()) {
        patch.putNull(field.getKey());
      } else if (now.isObject() && field.getValue().isObject()) {
        patch.set(field.getKey(), mergePatch(field.getValue(), now));
      }
    }
    return patch;
  }

  public static JsonNode tree(Object object) {
    return parse(Serialization.asJson(object));
  }

  private static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
    }
  }
}
