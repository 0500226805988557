package io.upm.plugin.kafka.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.ScramUsers;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.records.size.TypedSize;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.action.ProvisionDescriptor;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sets a declared user's password, ACLs and quotas. */
public final class ApplyKafkaUser implements AgentAction<ApplyKafkaUser.DeclaredClient> {
  private static final String RESOURCE =
      "cluster:|(group|transactionalId):[^\\s]+|[A-Za-z0-9._-]+\\*?|\\*";
  private static final String RESOURCE_REQUIREMENT =
      "a topic, group:NAME, transactionalId:NAME or cluster:, where a name may end with *";

  /** Parameters of the action. */
  public record DeclaredClient(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = KafkaSettings.USER_NAME, message = KafkaSettings.USER_NAME_REQUIREMENT)
          String name,
      @JsonPropertyDescription("Key of the password in the Secret.") @NotBlank String passwordKey,
      @JsonPropertyDescription(
              "All of the user's permissions, from any host. Other permissions are revoked.")
          List<TopicGrant> grants,
      @JsonPropertyDescription("The user's quotas on each broker. Omitted quotas are removed.")
          @Nullable ClientQuotas options,
      @JsonPropertyDescription("Has no effect, because Kafka stores only one password.")
          @Nullable Boolean discardFormer) {}

  /** A user's permissions on one resource, or on all resources with a name prefix. */
  public record TopicGrant(
      @JsonPropertyDescription(
              "A topic, group:NAME, transactionalId:NAME or cluster:. A name may end with *.")
          @NotNull
          @Pattern(regexp = RESOURCE, message = RESOURCE_REQUIREMENT)
          String database,
      @JsonPropertyDescription("Kafka ACL operations.") @NotEmpty List<Operation> privileges) {}

  /** The Kafka ACL operations that apply to clients. */
  public enum Operation {
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE
  }

  /** The Kafka-specific options of a declared user. */
  public record ClientQuotas(
      @JsonPropertyDescription("Bytes per second that the user may produce, such as 10Mi.")
          @Nullable String producerByteRate,
      @JsonPropertyDescription("Bytes per second that the user may consume, such as 10Mi.")
          @Nullable String consumerByteRate,
      @JsonPropertyDescription("Percentage of one thread's time that the user's requests may take.")
          @FormField(advanced = true)
          @Nullable String requestPercentage,
      @JsonPropertyDescription("Partitions per second that the user may create or delete.")
          @FormField(advanced = true)
          @Nullable String controllerMutationRate) {
    static final ClientQuotas NONE = new ClientQuotas(null, null, null, null);

    public ClientQuotas {
      requireRate("producerByteRate", producerByteRate, "500000 or 10Mi");
      requireRate("consumerByteRate", consumerByteRate, "500000 or 10Mi");
      requireRate("requestPercentage", requestPercentage, "50");
      requireRate("controllerMutationRate", controllerMutationRate, "10");
    }

    private static void requireRate(String option, @Nullable String text, String examples) {
      if (text != null && parseRate(text).isEmpty()) {
        throw new IllegalArgumentException(
            "%s is not a whole number or a size above 0; write one such as %s"
                .formatted(option, examples));
      }
    }

    /** Reads a whole number or a size. Returns empty for zero, and for any other text. */
    static Optional<BigInteger> parseRate(String text) {
      return text.matches(" *[1-9]\\d{0,14} *i?B? *")
          ? Optional.of(new BigInteger(text.replaceAll("\\D", "")))
          : TypedSize.parseSetting(text).map(TypedSize::wholeBytes).filter(n -> n.signum() > 0);
    }
  }

  @Override
  public String description() {
    return "Creates a declared user, or sets their password, ACLs and quotas.";
  }

  @Override
  public ActionDescriptor<DeclaredClient> descriptor() {
    return new ActionDescriptor<>(
        "apply-user", DeclaredClient.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(
        new ProvisionDescriptor(ProvisionDescriptor.Subject.USER, DropKafkaUser.NAME));
  }

  @Override
  public ActionResult run(DeclaredClient parameters, ActionContext context) {
    DeclaredUsers.refuseOwn(parameters.name(), KafkaEngine.DESCRIPTOR, context.instance());
    Password password = DeclaredUsers.password(parameters.passwordKey(), context);
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      var permissions = new KafkaUserPermissions(wire, parameters.name());
      permissions.grant(parameters.grants());
      permissions.setQuotas(Objects.requireNonNullElse(parameters.options(), ClientQuotas.NONE));
      ScramUsers.set(wire.admin(), parameters.name(), password);
    }
    return new ActionResult("user %s is up to date".formatted(parameters.name()), Map.of());
  }
}
