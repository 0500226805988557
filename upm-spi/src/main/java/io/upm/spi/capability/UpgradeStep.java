package io.upm.spi.capability;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import org.jspecify.annotations.Nullable;

/** The parameters of each step of an {@link OnlineUpgradeCapability}. */
public record UpgradeStep(
    @JsonPropertyDescription("The version to upgrade to.") @NotBlank String version,
    @JsonPropertyDescription("Grows with each step of the Upgrade.") @Min(0) int epoch,
    @JsonPropertyDescription("Number of this set's replicas.") @Min(0) int replicas,
    @JsonPropertyDescription("Host of the other set's primary, once that set exists.")
        @Pattern(regexp = "[\\w.:-]{1,253}", message = "a host name or an IP address")
        @Nullable String peer,
    @JsonPropertyDescription("Number of the other set's replicas.") @Min(0) int peerReplicas,
    @JsonPropertyDescription("Where the copy's data end, as the plugin has reported it.")
        @Nullable String position,
    @JsonPropertyDescription("Comma-separated kinds of data whose loss the user accepts.")
        @Nullable String omit) {}
