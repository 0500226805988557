package io.upm.agent.store;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A line of the mover's output, as {@code agent/mover/report.go} writes it. Besides the id, exactly
 * one component is set.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record MoverReport(long id, @Nullable Long bytes, @Nullable Done done, @Nullable Failure error) {
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Done(
      MoverTask.@Nullable Sums sums,
      byte @Nullable [] content,
      @Nullable List<String> keys,
      @Nullable String head,
      @Nullable String said,
      @Nullable Map<String, String> outcomes) {}

  record Failure(String message, boolean retryable, boolean missing) {}
}
