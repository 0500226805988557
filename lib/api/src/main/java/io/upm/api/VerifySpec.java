package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of a backup's test restore. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VerifySpec(
    @Size(max = 16)
        @JsonPropertyDescription("Volumes whose size differs from the original UnitSet.")
        List<StorageSize> storages,
    @JsonPropertyDescription(
            "CPU and memory for the test restore. Defaults to those of the original UnitSet.")
        @Nullable ResourceSpec resources,
    @Min(60)
        @JsonPropertyDescription(
            "Timeout of the test restore in seconds. By default it fails after six hours without progress.")
        @Nullable Integer timeoutSeconds) {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(6);

  /** Size of one volume. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record StorageSize(
      @Required
          @Size(min = 1, max = 63)
          @JsonPropertyDescription("Name of the volume, such as data.")
          String name,
      @Required @Size(min = 1, max = 32) @JsonPropertyDescription("Size, such as 10Gi.")
          String size) {}

  public VerifySpec {
    storages = Lists.copy(storages);
  }

  /** Returns the timeout of the test restore. */
  public Duration timeout() {
    return timeoutSeconds == null ? DEFAULT_TIMEOUT : Duration.ofSeconds(timeoutSeconds);
  }
}
