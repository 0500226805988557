package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which set is upgraded to which version, and how far. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "self.unitSet == oldSelf.unitSet && self.version == oldSelf.version"
            + " && has(self.image) == has(oldSelf.image) && (!has(self.image) || self.image == oldSelf.image)",
    message =
        "spec.unitSet, spec.version and spec.image can't be changed: delete the Upgrade, and create another")
public record UpgradeSpec(
    @Required
        @Size(min = 1, max = 63)
        @Pattern("^[a-z0-9][-a-z0-9]*$")
        @JsonPropertyDescription("UnitSet in the same namespace. It needs spec.backup.")
        String unitSet,
    @Required @Size(min = 1, max = 63) @JsonPropertyDescription("The future spec.version.")
        String version,
    @Size(min = 1, max = 512) @JsonPropertyDescription("The future spec.image, if that changes.")
        @Nullable String image,
    @Required
        @JsonPropertyDescription(
            "Rehearse upgrades only a copy. Prepare builds the new version beside the old one, and keeps it current."
                + " Cutover moves the writes to it, and Prepare moves them back. Finish upgrades the set itself.")
        Stage stage,
    @JsonPropertyDescription("Raise it to repeat a move of the writes that has failed.")
        @Nullable Integer attempt,
    @JsonPropertyDescription("Keeps the copy of a rehearsal until the Upgrade is deleted.")
        @Nullable Boolean keep,
    @Size(max = 16)
        @JsonPropertyDescription("Further parameters of the engine's action prepare-upgrade.")
        Map<String, String> parameters) {

  /** How far the upgrade should go. */
  public enum Stage {
    @JsonProperty("Rehearse")
    REHEARSE,
    @JsonProperty("Prepare")
    PREPARE,
    @JsonProperty("Cutover")
    CUTOVER,
    @JsonProperty("Finish")
    FINISH
  }

  public UpgradeSpec {
    parameters = Lists.copy(parameters);
  }
}
