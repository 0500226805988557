package io.upm.operations.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.api.UpgradeRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;

/** The merge patches of the planners. Each sets one field without reading the object first. */
public final class Patches {
  public static final String FIELD_MANAGER = "upm-cli";

  private Patches() {}

  public static ObjectNode setRestart(Instant now) {
    return annotation(Names.ANNOTATION_RESTART, now.truncatedTo(ChronoUnit.SECONDS).toString());
  }

  public static ObjectNode defaultsAdoption(Set<String> names) {
    return annotation(Names.ANNOTATION_ADOPT_DEFAULTS, String.join(",", names));
  }

  public static ObjectNode upgradeCheck(UpgradeRequest request) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    request.annotations().forEach(patch.putObject("metadata").putObject("annotations")::put);
    return patch;
  }

  public static ObjectNode irreversibleUpgradeConsent(String version) {
    return annotation(Names.ANNOTATION_ALLOW_IRREVERSIBLE, version);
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

  /** Applies a merge patch, and returns the target. */
  public static ObjectNode mergeInto(ObjectNode target, JsonNode patch) {
    for (Map.Entry<String, JsonNode> field : patch.properties()) {
      if (field.getValue().isObject()
          && target.get(field.getKey()) instanceof ObjectNode existing) {
        mergeInto(existing, field.getValue());
      } else if (field.getValue().isNull()) {
        target.remove(field.getKey());
      } else {
        target.set(field.getKey(), field.getValue());
      }
    }
    return target;
  }
}
