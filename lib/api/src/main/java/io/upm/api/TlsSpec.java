package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The certificate that UPM issues for the engine. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TlsSpec(
    @JsonPropertyDescription(
            "Whether UPM issues a certificate from the set's own CA. Defaults to true for a new set. A change is rolled out unit by unit.")
        @Nullable Boolean enabled,
    @Size(max = 32)
        @JsonPropertyDescription(
            "Additional DNS names and IP addresses in the certificate, such as those of a load balancer.")
        List<String> hosts) {
  public TlsSpec {
    hosts = Lists.copy(hosts);
  }
}
