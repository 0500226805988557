package io.upm.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Builds objects from YAML, with optional changes. */
public final class TestManifests {
  public static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();
  private static final KubernetesSerialization TOLERANT = VersionSkewModule.serialization();
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Map<String, JsonNode> READ = new ConcurrentHashMap<>();

  /** A valid UnitSet. */
  public static final String SET =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata:
        name: db
        namespace: demo
        uid: set-uid
        generation: 1
        labels:
          upm.api/service-group.name: grp
      spec:
        type: acme
        version: "1.2.3"
        units: 3
        resources:
          limits: {cpu: "2", memory: 4Gi}
          requests: {cpu: "1", memory: 2Gi}
        storages:
          - {name: data, mountPath: /DATA_MOUNT, size: 10Gi, storageClassName: standard}
        secret: {name: db-secret, mountPath: /SECRET_MOUNT}
        env:
          - {name: ADM_USER, value: boss}
      """;

  private TestManifests() {}

  /**
   * Returns the UnitSet with changes. Each change is {@code path=JSON} with a slash-separated path;
   * {@code path=} removes the field.
   */
  public static UnitSet set(String... changes) {
    return setFrom(tree(SET, changes));
  }

  /** Reads a UnitSet as the runtime does, but fails for a typo in the test. */
  public static UnitSet setFrom(JsonNode tree) {
    UnitSet set = TOLERANT.convertValue(tree, UnitSet.class);
    boolean understood =
        set.unknownSpec().isEmpty()
            && set.unknownStatus().isEmpty()
            && set.blockingValues().isEmpty();
    return understood ? set : SERIALIZATION.convertValue(tree, UnitSet.class);
  }

  public static Unit unit(String yaml, String... changes) {
    return SERIALIZATION.convertValue(tree(yaml, changes), Unit.class);
  }

  public static ObjectNode tree(String yaml, String... changes) {
    try {
      ObjectNode root = (ObjectNode) read(yaml);
      for (String change : changes) {
        int split = change.indexOf('=');
        apply(root, change.substring(0, split), change.substring(split + 1));
      }
      return root;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a mutable copy from a cache: property tests read the same few texts thousands of times.
   */
  private static JsonNode read(String yaml) throws IOException {
    JsonNode known = READ.get(yaml);
    if (known == null) {
      known = YAML.readTree(yaml);
      READ.put(yaml, known);
    }
    return known.deepCopy();
  }

  private static void apply(ObjectNode root, String path, String value) throws IOException {
    String[] names = path.split("/", -1);
    JsonNode at = root;
    for (int i = 0; i < names.length - 1; i++) {
      JsonNode next =
          at instanceof ArrayNode list ? list.get(Integer.parseInt(names[i])) : at.get(names[i]);
      at = next == null ? ((ObjectNode) at).putObject(names[i]) : next;
    }
    String last = names[names.length - 1];
    JsonNode parsed = value.isEmpty() ? null : read(value);
    if (at instanceof ArrayNode list) {
      if (last.equals("+")) {
        list.add(parsed);
      } else {
        list.set(Integer.parseInt(last), parsed);
      }
    } else if (parsed == null) {
      ((ObjectNode) at).remove(last);
    } else {
      ((ObjectNode) at).set(last, parsed);
    }
  }
}
