package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The proxy in front of a UnitSet. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ProxySpec(
    @Size(max = 31)
        @JsonPropertyDescription(
            "The proxy's engine. It is needed only if several installed plugins have a proxy for this database.")
        @Nullable String type,
    @Size(min = 1, max = 63)
        @JsonDeserialize(using = VersionText.class)
        @JsonPropertyDescription(
            "The proxy's version, in quotes. Without it, a new proxy gets its plugin's default and keeps that.")
        @Nullable String version,
    @Min(1) @Max(99) @JsonPropertyDescription("Number of proxy units. Defaults to 2.")
        @Nullable Integer units,
    @JsonPropertyDescription("CPU and memory of each proxy unit.") @Nullable ResourceSpec resources,
    @JsonPropertyDescription("The proxy's parameters by name.") Map<String, JsonNode> parameters,
    @JsonPropertyDescription("The Service <unitset>-proxy-svc, which applications connect to.")
        @Nullable ServiceSpec service,
    @JsonPropertyDescription(
            "Secret with the certificate that the proxy presents to clients. Defaults"
                + " to the database's.")
        @Nullable CertificateSecretSpec certificateSecret) {

  /** The suffix that is added to a database's name to name its proxy's UnitSet. */
  public static final String SUFFIX = "-proxy";

  public ProxySpec {
    parameters = Lists.copy(parameters);
  }
}
