package io.upm.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields of a JSON document that only another version of UPM knows. They are the difference
 * between two trees, neither of which may be modified.
 *
 * @param stored the document as the API server has it
 * @param known the same document without those fields
 */
public record UnknownFields(JsonNode stored, JsonNode known) {
  public static final UnknownFields NONE =
      new UnknownFields(MissingNode.getInstance(), MissingNode.getInstance());

  private static final String NAME = "name";

  /** The first of these fields that a list's item has identifies it when the list changes. */
  private static final List<String> ITEM_KEYS =
      List.of(NAME, "database", "resourceName", "topologyKey", "key", "version", "type");

  public boolean isEmpty() {
    return stored.equals(known);
  }

  /** Returns the unknown fields inside one field, such as {@code spec}. */
  public UnknownFields in(String field) {
    return new UnknownFields(stored.path(field), known.path(field));
  }

  /**
   * Adds the fields to the document's next state, and returns that. A field is dropped with the
   * object that contains it, and never replaces a value.
   */
  public <T extends JsonNode> T addTo(T next) {
    if (!isEmpty() && next instanceof ObjectNode object) {
      stored.fieldNames().forEachRemaining(field -> addField(field, object));
    }
    return next;
  }

  private void addField(String field, ObjectNode next) {
    UnknownFields inner = in(field);
    if (!known.has(field)) {
      next.putIfAbsent(field, inner.stored.deepCopy());
    } else if (inner.known.isArray() && !inner.isEmpty()) {
      for (int index = 0; index < inner.known.size(); index++) {
        var item = new UnknownFields(inner.stored.path(index), inner.known.path(index));
        findItem(inner.known, index, next.path(field))
            .or(() -> findMoved(item.known, next))
            .ifPresent(item::addTo);
      }
    } else if (inner.known.path(NAME).equals(next.path(field).path(NAME))) {
      inner.addTo(next.path(field));
    } else {
      inner.addTo(findMoved(inner.known, next).orElse(next.path(field)));
    }
  }

  private static Optional<JsonNode> findItem(JsonNode list, int index, JsonNode nextList) {
    JsonNode item = list.path(index);
    Optional<String> key = ITEM_KEYS.stream().filter(item::has).findFirst();
    Stream<JsonNode> samePlace =
        Stream.of(nextList.path(index)).filter(_ -> list.size() == nextList.size());
    return key.isPresent()
        ? Stream.concat(samePlace, nextList.valueStream())
            .filter(other -> item.path(key.get()).equals(other.path(key.get())))
            .findFirst()
        : Stream.concat(nextList.valueStream().filter(item::equals), samePlace).findFirst();
  }

  /** Finds a named object that is now in another field, as a server is after a switchover. */
  private Optional<JsonNode> findMoved(JsonNode item, ObjectNode next) {
    return next.propertyStream()
        .filter(field -> withNameOf(item, known.path(field.getKey())).findAny().isEmpty())
        .flatMap(field -> withNameOf(item, field.getValue()))
        .findFirst();
  }

  private static Stream<JsonNode> withNameOf(JsonNode item, JsonNode objectOrList) {
    return (objectOrList.isArray() ? objectOrList.valueStream() : Stream.of(objectOrList))
        .filter(other -> item.has(NAME) && item.path(NAME).equals(other.path(NAME)));
  }
}
