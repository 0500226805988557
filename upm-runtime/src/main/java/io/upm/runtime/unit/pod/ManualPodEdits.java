package io.upm.runtime.unit.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds manual changes to the spec of a running Pod, from its managed fields. Changes by an
 * admission webhook or a LimitRange count as UPM's, because they were made at creation. Has no side
 * effects.
 */
public final class ManualPodEdits {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Pattern CONTAINER = Pattern.compile("k:\\{\"name\":\"([^\"]*)\"}");

  /** Debug containers are added to inspect a Pod, not to change it. */
  private static final Set<String> IGNORED_FIELDS = Set.of("f:ephemeralContainers");

  private ManualPodEdits() {}

  /**
   * Describes who changed what, as a clause. Returns empty if nothing was changed.
   *
   * @param manager the field manager that created the Pod
   */
  public static Optional<String> find(Pod live, String manager) {
    var edits = new ArrayList<String>();
    for (ManagedFieldsEntry entry : live.getMetadata().getManagedFields()) {
      if (manager.equals(entry.getManager())
          || "status".equals(entry.getSubresource())
          || entry.getFieldsV1() == null) {
        continue;
      }
      Set<String> fields = fields(MAPPER.valueToTree(entry.getFieldsV1()));
      if (!fields.isEmpty()) {
        edits.add("%s changed %s".formatted(entry.getManager(), String.join(" and ", fields)));
      }
    }
    return edits.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", edits));
  }

  private static Set<String> fields(JsonNode owned) {
    var fields = new TreeSet<String>();
    for (var field : owned.path("f:spec").properties()) {
      if (IGNORED_FIELDS.contains(field.getKey())) {
        continue;
      }
      if (field.getKey().endsWith("ontainers")) {
        collectContainerFields(field.getValue(), fields);
      } else {
        fields.add(stripPrefix(field.getKey()));
      }
    }
    return fields;
  }

  private static void collectContainerFields(JsonNode containers, Set<String> fields) {
    for (var container : containers.properties()) {
      Matcher name = CONTAINER.matcher(container.getKey());
      if (name.matches()) {
        container
            .getValue()
            .fieldNames()
            .forEachRemaining(field -> {
              if (field.startsWith("f:")) {
                fields.add("%s of container %s".formatted(stripPrefix(field), name.group(1)));
              }
            });
      }
    }
  }

  private static String stripPrefix(String field) {
    return field.substring("f:".length());
  }
}
