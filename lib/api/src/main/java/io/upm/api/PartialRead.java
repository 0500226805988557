package io.upm.api;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What this version understands of a document that another version may have written. Each field at
 * which a strict reader fails is set aside, until the reader succeeds.
 *
 * @param unreadable known fields with a value that can't be read, such as a new enum value
 */
public record PartialRead<T>(T value, UnknownFields unknown, List<UnreadableValue> unreadable) {
  /**
   * Each failure costs another read. After this many, a whole field of the spec or status is set
   * aside, such as a long list with a wrong value in each item.
   */
  private static final int MAX_FIELDS = 200;

  /** Reads a document, and fails for a field or value that it doesn't know. */
  public interface StrictReader<T> {
    T read(JsonNode document) throws IOException;
  }

  /** The value of a field that reads as absent. */
  public record UnreadableValue(JsonPointer pointer, JsonNode value) {
    /** Returns the field as messages name it, such as {@code spec.storages[0].size}. */
    public String field() {
      return pointer.toString().substring(1).replaceAll("/(\\d+)(?=/)", "[$1]").replace('/', '.');
    }

    /** Returns a number, text or boolean as it is. A list or object may be long or confidential. */
    public String text() {
      return value.isValueNode() ? value.asText() : "...";
    }

    void addTo(JsonNode document) {
      if (document.at(pointer.head()) instanceof ObjectNode parent) {
        parent.set(pointer.last().getMatchingProperty(), value);
      }
    }
  }

  /**
   * @throws IOException if the reader's failure is not that of a field
   */
  public static <T> PartialRead<T> of(JsonNode document, StrictReader<T> reader)
      throws IOException {
    JsonNode readable = document.deepCopy();
    JsonNode known = document.deepCopy();
    var unreadable = new ArrayList<UnreadableValue>();
    for (int attempt = 0; ; attempt++) {
      try {
        return new PartialRead<>(
            reader.read(known), new UnknownFields(readable, known), List.copyOf(unreadable));
      } catch (JsonMappingException e) {
        JsonPointer field = innermostField(known, e, attempt < MAX_FIELDS ? Integer.MAX_VALUE : 2);
        if (field.matches()) {
          throw e;
        }
        remove(known, field);
        if (!(e instanceof UnrecognizedPropertyException unknown
            && unknown.getPropertyName().equals(field.last().getMatchingProperty()))) {
          remove(readable, field);
          unreadable.add(new UnreadableValue(field, document.at(field)));
        }
      }
    }
  }

  /**
   * Returns the last field on the failure's path that the document has. It is never a list item.
   */
  private static JsonPointer innermostField(
      JsonNode document, JsonMappingException failure, int levels) {
    JsonPointer path = JsonPointer.empty();
    JsonPointer field = path;
    for (JsonMappingException.Reference step : failure.getPath().stream().limit(levels).toList()) {
      String name = step.getFieldName();
      if (name == null) {
        path = path.appendIndex(Math.max(0, step.getIndex()));
      } else {
        // The failure names a field that the document may have under its alias.
        boolean aliased = name.equals("storages") && !document.at(path).has(name);
        path = path.appendProperty(aliased ? "storage" : name);
        field = document.at(path).isMissingNode() ? field : path;
      }
    }
    return field;
  }

  private static void remove(JsonNode document, JsonPointer field) {
    ((ObjectNode) document.at(field.head())).remove(field.last().getMatchingProperty());
  }
}
