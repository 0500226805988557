package io.upm.hub.tickets;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.upm.hub.api.HubJson;
import java.io.UncheckedIOException;

/** Converts this package's records to and from the JSON in its tables. */
final class StoredJson {
  private StoredJson() {}

  static String write(Object value) {
    return HubJson.MAPPER.valueToTree(value).toString();
  }

  static <T> T read(String json, Class<T> type) {
    try {
      return HubJson.MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
