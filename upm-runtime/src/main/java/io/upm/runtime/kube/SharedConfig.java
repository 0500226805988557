package io.upm.runtime.kube;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Parses the ports and parameters in users' ConfigMaps. Malformed ports are ignored. Has no side
 * effects.
 */
public final class SharedConfig {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final YAMLMapper YAML = new YAMLMapper();

  private SharedConfig() {}

  /** Returns the port numbers by name, from the key {@code <type>_ports}. */
  public static SortedMap<String, Integer> ports(Map<String, String> data, String type) {
    var ports = new TreeMap<String, Integer>();
    String text = data.get(type.replace('-', '_') + "_ports");
    if (text == null) {
      return ports;
    }
    try {
      for (JsonNode port : JSON.readTree(text)) {
        int number = port.path("containerPort").asInt();
        String name = port.path("name").asText();
        if (!name.isEmpty() && number > 0 && number <= 65535) {
          ports.put(name, number);
        }
      }
    } catch (JsonProcessingException e) {
      ports.clear();
    }
    return ports;
  }

  /**
   * Returns the parameter values. The key that is named after the engine holds YAML, whose sections
   * (such as {@code server:}) are flattened. Every other key is a parameter of its own.
   */
  public static SortedMap<String, JsonNode> parameters(Map<String, String> data, String type) {
    var values = new TreeMap<String, JsonNode>();
    data.forEach((key, text) -> {
      if (!key.equals(type)) {
        values.put(key, JSON.getNodeFactory().textNode(text.strip()));
      }
    });
    String yaml = data.get(type);
    if (yaml != null) {
      try {
        collect(YAML.readTree(yaml), values);
      } catch (JsonProcessingException e) {
        values.put(type, JSON.getNodeFactory().textNode(yaml));
      }
    }
    return values;
  }

  private static void collect(JsonNode node, SortedMap<String, JsonNode> values) {
    node.properties()
        .forEach(entry -> {
          if (entry.getValue().isObject()) {
            collect(entry.getValue(), values);
          } else {
            values.put(entry.getKey(), entry.getValue());
          }
        });
  }
}
