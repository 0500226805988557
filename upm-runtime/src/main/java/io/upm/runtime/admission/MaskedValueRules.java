package io.upm.runtime.admission;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.operations.plan.Redaction;
import io.upm.spi.Problem;
import java.util.List;
import java.util.stream.Stream;

/** Refuses a parameter that was copied from a plan or the console, with its secret masked. */
final class MaskedValueRules {
  private MaskedValueRules() {}

  /** Checks the parameters that a new or changed UnitSet sets. */
  static List<Problem> check(JsonNode set, JsonNode old) {
    return Stream.of("/spec/parameters", "/spec/proxy/parameters")
        .flatMap(path ->
            set.at(path)
                .propertyStream()
                .filter(parameter -> parameter.getValue().asText().contains(Redaction.MASK))
                .filter(parameter ->
                    !parameter.getValue().equals(old.at(path).path(parameter.getKey())))
                .map(parameter ->
                    new Problem(
                        path.substring(1).replace('/', '.') + "." + parameter.getKey(),
                        Redaction.MASK,
                        "it only stands for a hidden secret, so write the real value")))
        .toList();
  }
}
