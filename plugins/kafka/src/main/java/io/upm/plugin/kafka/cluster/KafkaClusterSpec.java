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

/** The {@code spec} of a {@code KafkaCluster}. */
public record KafkaClusterSpec(
    @JsonPropertyDescription("Secret with the password of the nodes.") @NotNull NodeSecret secret,
    @JsonPropertyDescription(
            "Location of the AES key, if the password is in the legacy encrypted format.")
        Optional<AesKeyRef> aesSecret,
    @JsonPropertyDescription("Mode of the Units: combined, controller or broker.")
        @JsonProperty(defaultValue = "combined")
        @NotNull
        @Pattern(regexp = "combined|controller|broker")
        String roles,
    @JsonPropertyDescription("Units that are members of the cluster.") @NotEmpty
        List<KafkaMember> members,
    @JsonPropertyDescription(
            "Units that are being removed. Each is kept until it has no partition"
                + " replicas and is not a voter.")
        List<KafkaMember> leaving,
    @JsonPropertyDescription("Settings for partition reassignment. You can edit this field.")
        @JsonProperty(defaultValue = "{}")
        @NotNull
        Rebalancing rebalance,
    @JsonPropertyDescription(
            "Topics that don't block a restart, and so may reject writes during it. You"
                + " can edit this field.")
        List<String> unguardedTopics,
    @JsonPropertyDescription(
            "Seconds that all nodes must run a new version before metadata.version is"
                + " raised. After that, a downgrade is not possible. You can edit this field.")
        @JsonProperty(defaultValue = "3600")
        @Min(0)
        int upgradeHoldSeconds,
    @JsonPropertyDescription(
            "Name of the recovery from lost volumes that you approve, as proposed in"
                + " status.waitingFor. Data that only those volumes had is lost. You can edit"
                + " this field.")
        Optional<String> acceptDataLoss,
    @JsonPropertyDescription("The Services.") @JsonProperty(defaultValue = "{}") @NotNull
        ClientServices service)
    implements TopologySpec {
  static final int DEFAULT_HOLD_SECONDS = 3600;

  public KafkaClusterSpec {
    members = List.copyOf(members);
    leaving = List.copyOf(leaving);
    unguardedTopics = List.copyOf(unguardedTopics);
  }

  /** The credentials that the topology logs in with. */
  public record NodeSecret(
      @JsonPropertyDescription("Name of the Secret.") @NotBlank String name,
      @JsonPropertyDescription("Key of the password.") @NotBlank String key) {}

  /** The type of {@code spec.rebalance}. */
  public record Rebalancing(
      @JsonPropertyDescription(
              "Whether reassignments are only proposed, in status.waitingFor, until you"
                  + " approve them.")
          @JsonProperty(defaultValue = "false")
          boolean needsApproval,
      @JsonPropertyDescription("Name of the proposal that you approve.") Optional<String> approved,
      @JsonPropertyDescription(
              "Replication throttle, in MiB per second, for each broker that receives"
                  + " reassigned partitions.")
          @JsonProperty(defaultValue = "50")
          @Min(1)
          @Max(100_000)
          int mibPerSecond,
      @JsonPropertyDescription(
              "Minimum replication factor of every partition, if there are enough brokers.")
          @JsonProperty(defaultValue = "1")
          @Min(1)
          @Max(9)
          int leastReplicas) {
    static final Rebalancing DEFAULT = new Rebalancing(false, Optional.empty(), 50, 1);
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

  /** A Unit's ordinal, which is also its broker id. */
  static int ordinal(String unit) {
    return Integer.parseInt(unit.substring(unit.lastIndexOf('-') + 1));
  }

  /** The name of a Unit's UnitSet, which is also the name of its KafkaCluster. */
  static String setOf(String unit) {
    return unit.replaceFirst("-\\d+$", "");
  }

  /** The namespace in a unit's DNS name; empty for any other address. */
  static Optional<String> namespaceOf(String host) {
    String[] labels = host.split("\\.", -1);
    return labels.length > 3 && labels[3].equals("svc") ? Optional.of(labels[2]) : Optional.empty();
  }

  String setName() {
    return setOf(members.getFirst().name());
  }

  /** The end of a suggested command: a space and its namespace option, if that is known. */
  String namespaceOption() {
    return namespaceOf(members.getFirst().host()).map(" -n "::concat).orElse("");
  }

  /** The command that sets a field of this spec, given as a member of a JSON object. */
  String patchCommand(String field) {
    return "kubectl patch kafkacluster %s%s --type merge -p '{\"spec\":{%s}}'"
        .formatted(setName(), namespaceOption(), field);
  }

  /** Whether the user has consented to the loss of this name. */
  boolean accepts(String loss) {
    return acceptDataLoss.map(String::strip).equals(Optional.of(loss));
  }

  boolean hasBrokers() {
    return !roles.equals(KafkaEngine.CONTROLLERS);
  }

  boolean hasControllers() {
    return !roles.equals(KafkaEngine.BROKERS);
  }
}
