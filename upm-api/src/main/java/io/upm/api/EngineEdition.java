package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * An edition with its own versions and images. An Engine object lists them in an annotation,
 * because hubs of version 0.2.0 refuse unknown fields in its spec.
 *
 * @param name the value of {@code spec.edition}
 * @param defaultVersion the version of a new UnitSet that names none
 * @param series the names of its release series
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record EngineEdition(
    String name, String displayName, String defaultVersion, List<String> series) {
  /** The annotation with the JSON array of an Engine's editions. */
  public static final String ANNOTATION = Names.GROUP + "/editions";

  public EngineEdition {
    series = List.copyOf(series);
  }
}
