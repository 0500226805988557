package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The replication or cluster that the units of a set form. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SetTopologySpec(
    @Size(min = 1, max = 63)
        @JsonPropertyDescription(
            "Replication or cluster mode of the engine, such as rpl_semi_sync. The"
                + " runtime creates and owns a topology object for it, with the UnitSet's"
                + " name. Defaults to the engine's usual mode.")
        String mode,
    @JsonPropertyDescription("Services <unitset>-readwrite and <unitset>-readonly.")
        @Nullable ServiceSpec service,
    @JsonPropertyDescription(
            "For a UnitSet of proxies: the database behind them. UPM sets this field"
                + " from the database's spec.proxy.")
        @Nullable BackendSpec backend) {

  /** The database behind a proxy. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record BackendSpec(
      @Required
          @Size(min = 1, max = 63)
          @JsonPropertyDescription("Name of the database's topology object, in the same namespace.")
          String name,
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription("Secret with the password of the database's administrator.")
          String secret,
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription(
              "The administrator's user name, which is the key in that Secret.")
          String user,
      @JsonPropertyDescription("Encryption key of that password, if it is encrypted.")
          SecretSpec.@Nullable CipherSpec cipher) {}

  public SetTopologySpec {
    mode = Objects.requireNonNullElse(mode, "");
  }

  /** Returns the Kubernetes name of the Services' type. */
  public String serviceType() {
    return service == null || service.type() == null
        ? ServiceSpec.Type.CLUSTER_IP.text()
        : service.type().text();
  }
}
