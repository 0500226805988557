package io.upm.plugin.elasticsearch.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.kit.topology.ClientServices;
import io.upm.plugin.kit.topology.Participant;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.TopologySpec;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The spec of an ElasticsearchCluster, which manages the nodes of one UnitSet. */
public record ElasticsearchClusterSpec(
    @JsonPropertyDescription("The name of the UnitSet.")
        @NotNull
        @Pattern(regexp = ElasticsearchEngine.SET_NAME)
        String unitSet,
    @JsonPropertyDescription(
            "The ElasticsearchCluster whose cluster these nodes join, as ES_CLUSTER names it.")
        @Pattern(regexp = ElasticsearchEngine.SET_NAME)
        Optional<String> joins,
    @JsonPropertyDescription("The Units that stay.") @NotEmpty List<ElasticsearchMember> members,
    @JsonPropertyDescription("The Units that are removed once they have no shard and no vote.")
        List<ElasticsearchMember> leaving,
    @JsonPropertyDescription(
            "The master-eligible Units whose Pods are on a node, including those that are being removed.")
        List<String> masterEligible,
    @JsonPropertyDescription("The Unit that is about to be restarted or removed.")
        Optional<String> restarting,
    @JsonPropertyDescription(
            "Moves all shards and votes to the cluster's other UnitSets, so that this one can be deleted. You may set it.")
        @JsonProperty(defaultValue = "false")
        boolean drain,
    @JsonPropertyDescription(
            "Lets a rollout restart a node although shards or the quorum become unavailable meanwhile. You may set it.")
        @JsonProperty(defaultValue = "false")
        boolean allowUnavailableShards,
    @JsonPropertyDescription(
            "The name of the recovery from a lost quorum that status proposes. You may set it.")
        Optional<String> acceptDataLoss,
    @JsonPropertyDescription("The Services.") @JsonProperty(defaultValue = "{}") @NotNull
        ClientServices service)
    implements TopologySpec {
  public ElasticsearchClusterSpec {
    members = List.copyOf(members);
    leaving = List.copyOf(leaving);
    masterEligible = List.copyOf(masterEligible);
  }

  @Override
  public List<Endpoint> endpoints() {
    return Participant.endpoints(allMembers());
  }

  @Override
  public List<CredentialRef> credentials() {
    return List.of(
        new CredentialRef(
            SetGroup.OPERATOR,
            unitSet + SetGroup.SECRET_SUFFIX,
            SetGroup.OPERATOR,
            Optional.empty()));
  }

  @Override
  public String serviceType() {
    return service.type();
  }

  List<ElasticsearchMember> allMembers() {
    return Stream.concat(members.stream(), leaving.stream()).toList();
  }

  /**
   * Returns the names of the units that must give up their shards and leave the voting
   * configuration.
   */
  List<String> drainingUnits() {
    return names(drain ? allMembers() : leaving);
  }

  static List<String> names(List<ElasticsearchMember> units) {
    return units.stream().map(ElasticsearchMember::name).toList();
  }

  String exclusionSetting() {
    return "cluster.routing.allocation.exclude." + ElasticsearchEngine.unitAttribute(unitSet);
  }

  /**
   * Returns a command that sets a field of this spec, for use in a message. {@code upm status} adds
   * the namespace.
   */
  String patchCommand(String field, String json) {
    return "kubectl patch elasticsearchcluster %s --type merge -p '{\"spec\":{\"%s\":%s}}'"
        .formatted(unitSet, field, json);
  }
}
