package io.upm.plugin.kafka.provision;

import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The ACLs and quotas of one user. */
record KafkaUserPermissions(KafkaConnection wire, String user) {
  /**
   * On the cluster, these let a user change ACLs, the superuser's password, the quorum's voters,
   * the partitions' replicas or the brokers' settings.
   */
  private static final Set<AclOperation> ADMINISTRATIVE =
      Set.of(AclOperation.ALL, AclOperation.ALTER, AclOperation.ALTER_CONFIGS);

  /**
   * Adds missing ACLs before it removes others. Deny rules and host-specific ACLs were created
   * manually, and are kept.
   */
  void grant(List<ApplyKafkaUser.TopicGrant> grants) {
    List<AclBinding> desired =
        grants.stream()
            .flatMap(grant ->
                grant.privileges().stream()
                    .map(operation ->
                        new AclBinding(
                            pattern(grant.database()),
                            new AccessControlEntry(
                                "User:" + user,
                                "*",
                                AclOperation.valueOf(operation.name()),
                                AclPermissionType.ALLOW))))
            .distinct()
            .toList();
    PartitionState.awaitMetadata(wire);
    DescribeAclsResponseData response =
        wire.send(
            new DescribeAclsRequest.Builder(filter("*", AclPermissionType.ALLOW)).build().data());
    List<AclBinding> existing = DescribeAclsResponse.aclBindings(response.resources());
    desired.stream().filter(acl -> !existing.contains(acl)).forEach(this::refuseAdministrative);
    var missing =
        desired.stream()
            .filter(acl -> !existing.contains(acl))
            .map(CreateAclsRequest::aclCreation)
            .toList();
    if (!missing.isEmpty()) {
      wire.send(new CreateAclsRequestData().setCreations(missing));
    }
    revoke(
        existing.stream().filter(acl -> !desired.contains(acl)).map(AclBinding::toFilter).toList());
  }

  /** A user keeps such an ACL if the superuser or UPM 0.3.0 has created it. */
  private void refuseAdministrative(AclBinding acl) {
    AclOperation operation = acl.entry().operation();
    if (acl.pattern().resourceType() == ResourceType.CLUSTER
        && ADMINISTRATIVE.contains(operation)) {
      throw PluginException.user(
          new Problem(
                  "spec.grants.privileges",
                  operation.name(),
                  "CREATE, DESCRIBE, DESCRIBE_CONFIGS or IDEMPOTENT_WRITE on the cluster, because this one controls replication. If User:%s needs it, create that ACL as the superuser first"
                      .formatted(user))
              .sentence());
    }
  }

  void revokeAll() {
    revoke(List.of(filter(null, AclPermissionType.ANY)));
  }

  void setQuotas(ApplyKafkaUser.ClientQuotas quotas) {
    var entry =
        new EntryData()
            .setEntity(List.of(new EntityData().setEntityType("user").setEntityName(user)))
            .setOps(
                List.of(
                    quota("producer_byte_rate", quotas.producerByteRate()),
                    quota("consumer_byte_rate", quotas.consumerByteRate()),
                    quota("request_percentage", quotas.requestPercentage()),
                    quota("controller_mutation_rate", quotas.controllerMutationRate())));
    wire.send(new AlterClientQuotasRequestData().setEntries(List.of(entry)));
  }

  private static OpData quota(String key, @Nullable String value) {
    var change = new OpData().setKey(key).setRemove(value == null);
    return value == null
        ? change
        : change.setValue(
            Parameter.bytes(value.replaceAll("[ iB]", "")).orElseThrow().doubleValue());
  }

  private void revoke(List<AclBindingFilter> filters) {
    if (!filters.isEmpty()) {
      wire.send(
          new DeleteAclsRequestData()
              .setFilters(filters.stream().map(DeleteAclsRequest::deleteAclsFilter).toList()));
    }
  }

  private AclBindingFilter filter(@Nullable String host, AclPermissionType permission) {
    return new AclBindingFilter(
        ResourcePatternFilter.ANY,
        new AccessControlEntryFilter("User:" + user, host, AclOperation.ANY, permission));
  }

  /** Parses a resource. The prefix is unambiguous, because a topic name can't contain a colon. */
  private static ResourcePattern pattern(String text) {
    String name = text.substring(text.indexOf(':') + 1);
    ResourceType type =
        switch (text.substring(0, text.length() - name.length())) {
          case "cluster:" -> ResourceType.CLUSTER;
          case "group:" -> ResourceType.GROUP;
          case "transactionalId:" -> ResourceType.TRANSACTIONAL_ID;
          default -> ResourceType.TOPIC;
        };
    return name.length() > 1 && name.endsWith("*")
        ? new ResourcePattern(type, name.substring(0, name.length() - 1), PatternType.PREFIXED)
        : new ResourcePattern(
            type, type == ResourceType.CLUSTER ? "kafka-cluster" : name, PatternType.LITERAL);
  }
}
