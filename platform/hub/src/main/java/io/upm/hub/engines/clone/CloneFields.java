package io.upm.hub.engines.clone;

import io.upm.api.CloneSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.KubernetesErrors;
import io.upm.hub.fleet.MaskScripts;
import io.upm.operations.planner.ClonePlanner;
import java.time.Duration;
import java.util.Optional;

/** Reads the fields that several requests for clones have. */
record CloneFields(RequestFields fields, ClonePlanner planner) {
  /** The file that the equivalent command names instead of the script. */
  static final String SCRIPT_FILE = "mask.sql";

  /** A client's unset variable must not leave the data unmasked. */
  Optional<String> script() {
    Optional<String> script = fields.forSpec().verbatim(MaskScripts.FIELD);
    if (fields.has(MaskScripts.FIELD)
        && script
            .filter(text -> !text.isBlank() && text.length() <= CloneSpec.MAX_MASK_LENGTH)
            .isEmpty()) {
      throw ApiProblem.invalid(
          MaskScripts.FIELD,
          "The script must have 1 to %d characters.".formatted(CloneSpec.MAX_MASK_LENGTH));
    }
    return script;
  }

  Optional<String> until() {
    if (fields.has("until") && fields.text("until").isEmpty()) {
      throw ApiProblem.invalid("until", "The value is empty. For the present, omit the field.");
    }
    return fields
        .text("until")
        .map(text -> KubernetesErrors.forField("until", () -> planner.pastTime(text).toString()));
  }

  Optional<Duration> duration(String field) {
    return fields
        .text(field)
        .map(text ->
            ClonePlanner.parseLifetime(text)
                .orElseThrow(() ->
                    ApiProblem.invalid(
                        field,
                        "\"%s\" is not allowed: %s."
                            .formatted(text, ClonePlanner.lifetimeAdvice(text)))));
  }
}
