package io.upm.plugin.kafka.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kit.topology.AesKeyRef;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code spec} of a {@code KafkaCluster}. */
public record KafkaClusterSpec(
    @JsonPropertyDescription("Secret with the password of the nodes.") @NotNull NodeSecret secret,
    @JsonPropertyDescription(
            "Where the AES key lies, when the password is in the old encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("Mode of the Units: combined, controller or broker.")
        @JsonProperty(defaultValue = "combined")
        @NotNull
        @Pattern(regexp = "combined|controller|broker")
        String roles,
    @JsonPropertyDescription("The Units that stay.") @NotEmpty List<KafkaMember> members,
    @JsonPropertyDescription(
            "Who is to go, and is kept until it has neither partitions nor a vote.")
        List<KafkaMember> leaving,
    @JsonPropertyDescription("How partitions are moved. Yours to set.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Rebalancing rebalance,
    @JsonPropertyDescription(
            "Topics that don't hold up a restart; they refuse writes during it. Yours to set.")
        List<String> unguardedTopics,
    @JsonPropertyDescription(
            "How long all run a new version before metadata.version is raised, after which there is no way back. Yours to set.")
        @JsonProperty(defaultValue = "3600")
        @Min(0)
        int upgradeHoldSeconds,
    @JsonPropertyDescription(
            "Name of the recovery from lost volumes that may be carried out, as status.waitingFor proposes it. It gives up what only those volumes had. Yours to set.")
        Optional<String> acceptDataLoss,
    @JsonPropertyDescription("The Services.") @JsonProperty(defaultValue = "{}") @NotNull
        ClientServices service)
    implements TopologySpec {
  static final int HOLD_SECONDS = 3600;

  public KafkaClusterSpec {
    members = List.copyOf(members);
    leaving = List.copyOf(leaving);
    unguardedTopics = List.copyOf(unguardedTopics);
  }

  /** What the topology logs in with. */
  public record NodeSecret(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonPropertyDescription("Key of the password.") @NotBlank String key) {}

  /** {@code spec.rebalance}. */
  public record Rebalancing(
      @JsonPropertyDescription(
              "Whether moves are only proposed, in status.waitingFor, until you approve them.")
          @JsonProperty(defaultValue = "false")
          boolean needsApproval,
      @JsonPropertyDescription("Name of the proposal that may be carried out.")
          Optional<String> approved,
      @JsonPropertyDescription(
              "MiB a second that each broker copies of partitions that move to it.")
          @JsonProperty(defaultValue = "50")
          @Min(1)
          @Max(100_000)
          int mibPerSecond,
      @JsonPropertyDescription(
              "Copies that every partition is given at least, if there are as many brokers.")
          @JsonProperty(defaultValue = "1")
          @Min(1)
          @Max(9)
          int leastReplicas) {
    static final Rebalancing USUAL = new Rebalancing(false, Optional.empty(), 50, 1);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(all());
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of(
        AesKeyRef.credential(KafkaEngine.NODE.purpose(), secret.name(), secret.key(), aesSecret));
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  List<KafkaMember> all() {
    return Stream.concat(members.stream(), leaving.stream()).toList();
  }

  int id(KafkaMember member) {
    return KafkaEngine.id(roles, ordinal(member.name()));
  }

  /** A unit's number, which is also the id of its broker. */
  static int ordinal(String unit) {
    return Integer.parseInt(unit.substring(unit.lastIndexOf('-') + 1));
  }

  /** The name of a unit's UnitSet, which its KafkaCluster has too. */
  static String setOf(String unit) {
    return unit.replaceFirst("-\\d+$", "");
  }

  /** The namespace in a unit's DNS name; empty for any other address. */
  static Optional<String> namespaceOf(String host) {
    String[] labels = host.split("\\.", -1);
    return labels.length > 3 && labels[3].equals("svc") ? Optional.of(labels[2]) : Optional.empty();
  }

  boolean hasBrokers() {
    return !roles.equals(KafkaEngine.CONTROLLERS);
  }

  boolean hasControllers() {
    return !roles.equals(KafkaEngine.BROKERS);
  }
}
