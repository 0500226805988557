package io.upm.plugin.kit.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.NotBlank;

/** {@code spec.service}: how clients reach the servers. See {@link SpecProblems#serviceType}. */
public record ClientServices(
    @JsonProperty(defaultValue = "ClusterIP")
        @JsonPropertyDescription("ClusterIP, NodePort or LoadBalancer.")
        @NotBlank
        String type) {}
