package io.upm.runtime.validation;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterCatalog;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parameters of a unit that has data, for checking parameters that can't change once data
 * exists.
 *
 * <p>Either source may contain a value that was corrected before there was data, or that never took
 * effect. A change is therefore rejected here only if it conflicts with both. The agent knows the
 * values that the data was actually used with.
 *
 * @param lastSent the parameters that were last sent to the unit
 * @param startedWith the parameters that its Pod was created with
 */
public record UnitData(Map<String, JsonNode> lastSent, Map<String, String> startedWith) {
  public UnitData {
    lastSent = Map.copyOf(lastSent);
    startedWith = Map.copyOf(startedWith);
  }

  /** Returns a problem for each desired value that is incompatible with the existing data. */
  List<Problem> check(ParameterCatalog catalog, Map<String, String> desired) {
    Set<String> others =
        catalog.checkChange(startedWith, desired).stream()
            .map(Problem::field)
            .collect(Collectors.toSet());
    return catalog.checkChange(ParameterValues.text(lastSent, catalog), desired).stream()
        .filter(problem -> others.contains(problem.field()))
        .toList();
  }
}
