package io.upm.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** An edition with its own versions and images. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record EngineEdition(
    @JsonPropertyDescription("The value of a UnitSet's spec.edition.") String name,
    @JsonPropertyDescription("Name of the edition as people write it.") String displayName,
    @JsonPropertyDescription("Version of a new UnitSet that names none.") String defaultVersion,
    @JsonPropertyDescription("Names of its release series.") List<String> series) {
  public EngineEdition {
    series = Lists.copy(series);
  }
}
