package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How Prometheus discovers the metrics of the units. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PodMonitorSpec(
    @Default("false")
        @JsonPropertyDescription(
            "If true, UPM creates the PodMonitor <unitset>-exporter-podmon. This needs"
                + " the Prometheus operator's CRDs.")
        boolean enable,
    @Size(max = 8) @JsonPropertyDescription("Endpoints to scrape. Defaults to the agent's metrics.")
        List<Endpoint> endpoints) {

  /** One port that is scraped. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Endpoint(
      @Size(max = 63)
          @JsonPropertyDescription(
              "Name of the Pods' port: metrics (the default) for the agent's port, or one"
                  + " of the engine's ports.")
          @Nullable String port,
      @Pattern("^/.*")
          @Size(max = 255)
          @JsonPropertyDescription("Path of the metrics. Defaults to /metrics.")
          @Nullable String path,
      @Size(max = 16)
          @JsonPropertyDescription(
              "Scrape interval, such as 30s. Defaults to Prometheus' global interval.")
          @Nullable String interval,
      @Size(max = 32) @JsonPropertyDescription("Relabeling rules for the target, in order.")
          List<Relabeling> relabelConfigs) {
    public Endpoint {
      relabelConfigs = Lists.copy(relabelConfigs);
    }
  }

  /** A Prometheus relabeling rule. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Relabeling(
      @Size(max = 16) @JsonPropertyDescription("Labels whose values are matched.")
          List<String> sourceLabels,
      @Size(max = 1024)
          @JsonPropertyDescription(
              "Regular expression that their values must match. By default all values match.")
          @Nullable String regex,
      @Size(max = 253) @JsonPropertyDescription("Label that gets the result.")
          @Nullable String targetLabel,
      @Size(max = 1024)
          @JsonPropertyDescription(
              "Value of the target label. Defaults to the first group of regex.")
          @Nullable String replacement,
      @Size(max = 16)
          @JsonPropertyDescription(
              "Action of the rule, such as replace (the default), keep or drop.")
          @Nullable String action) {
    public Relabeling {
      sourceLabels = Lists.copy(sourceLabels);
    }
  }

  public PodMonitorSpec {
    endpoints = Lists.copy(endpoints);
  }
}
