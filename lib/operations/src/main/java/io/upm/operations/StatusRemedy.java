package io.upm.operations;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a user can do about a problem or warning, for programs. It has an operation or a page.
 *
 * @param operation as the hub offers it for the same UnitSet
 * @param parameters the operation's fields to fill in, or the {@code unit} that the page shows;
 *     never one that accepts data loss
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StatusRemedy(
    @Nullable String operation, @Nullable Page page, Map<String, String> parameters) {

  /** The part of a UnitSet that has the cause, or the settings to change. */
  public enum Page {
    @JsonProperty("spec")
    SPEC,
    @JsonProperty("parameters")
    PARAMETERS,
    @JsonProperty("backups")
    BACKUPS,
    @JsonProperty("access")
    ACCESS,
    @JsonProperty("operations")
    OPERATIONS,
    @JsonProperty("activity")
    ACTIVITY,
    @JsonProperty("logs")
    LOGS,
    /** The Clone that the UnitSet belongs to, which can be refreshed. */
    @JsonProperty("clone")
    CLONE
  }

  public StatusRemedy {
    parameters = Map.copyOf(parameters);
  }

  public static StatusRemedy run(String operation) {
    return new StatusRemedy(operation, null, Map.of());
  }

  public static StatusRemedy open(Page page) {
    return new StatusRemedy(null, page, Map.of());
  }

  /** Returns a copy whose only parameter is this one. */
  public StatusRemedy with(String parameter, String value) {
    return new StatusRemedy(operation, page, Map.of(parameter, value));
  }
}
