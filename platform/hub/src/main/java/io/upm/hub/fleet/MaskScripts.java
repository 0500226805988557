package io.upm.hub.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.store.StoreKeys;
import io.upm.operations.plan.PlanView.FieldChange;

/**
 * Keeps the masking scripts of clones out of the audit log, and from those who can't change them. A
 * script can name the very values that it removes, in any form, and no entry can be deleted. So the
 * log gets the script's SHA-256, which still proves which script it was. It does no I/O.
 */
public final class MaskScripts {
  /** The script's field, in a request and in a Clone's spec. */
  public static final String FIELD = "mask";

  private static final String KIND = "Clone";

  private MaskScripts() {}

  /** Returns what stands for a script. It has the digest that {@code sha256sum} prints. */
  public static String digest(String script) {
    return script.isEmpty() ? "" : "sha256:" + StoreKeys.digest(script);
  }

  /** Returns a changed field of an object, with digests instead of scripts. */
  public static FieldChange inField(String kind, FieldChange field) {
    return kind.equals(KIND) && field.path().equals("spec." + FIELD)
        ? new FieldChange(field.path(), digest(field.before()), digest(field.after()))
        : field;
  }

  /** Returns the manifest or patch of a write, with a digest instead of its script. */
  static JsonNode inBody(ClusterWrite write) {
    JsonNode copy = write.body().deepCopy();
    if (write.kind().equals(KIND)) {
      replaceIn(copy.path("spec"));
    }
    return copy;
  }

  /** Returns the body of a request to a route, with a digest instead of its script. */
  public static JsonNode inRequest(String route, JsonNode body) {
    JsonNode copy = body.deepCopy();
    if (route.startsWith(ClusterRoutes.CLONES)) {
      replaceIn(copy);
    }
    return copy;
  }

  /** Returns a UnitSet's manifest or a part of it, with a digest instead of its clone's script. */
  public static JsonNode inUnitSet(JsonNode manifest) {
    JsonNode copy = manifest.deepCopy();
    copy.findValues("restoreFrom").forEach(restore -> replaceIn(restore.path("parameters")));
    return copy;
  }

  private static void replaceIn(JsonNode parent) {
    if (parent instanceof ObjectNode fields && fields.hasNonNull(FIELD)) {
      fields.put(FIELD, digest(fields.path(FIELD).asText()));
    }
  }
}
