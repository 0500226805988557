package io.upm.plugin.kafka.provision;

import io.upm.plugin.kafka.client.Acls;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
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
   * Adds missing ACLs before it removes others. Host-specific ACLs and deny rules were created
   * manually and are kept, except for those of {@link OwnerAcls}.
   */
  void grant(List<ApplyKafkaUser.TopicGrant> grants) {
    var desired = new HashSet<AclBinding>();
    for (ApplyKafkaUser.TopicGrant grant : grants) {
      List<String> operations = grant.privileges().stream().map(Enum::name).toList();
      desired.addAll(Acls.allow(user, Map.of(grant.database(), operations)));
    }
    var acls = new Acls(wire);
    List<AclBinding> before = acls.read(AclPermissionType.ALLOW);
    List<AclBinding> existing =
        before.stream().filter(acl -> Acls.userOf(acl).equals(user)).toList();
    List<AclBinding> missing = without(desired, existing);
    missing.forEach(this::refuseAdministrative);
    var after = new ArrayList<>(without(before, existing));
    after.addAll(desired);
    Set<AclBinding> denials = OwnerAcls.prefixDenials(after);

    // The deny rules come first, because a retry couldn't tell which of them are obsolete later.
    acls.delete(without(OwnerAcls.prefixDenials(before), denials));
    if (!denials.isEmpty()) {
      acls.create(without(denials, acls.read(AclPermissionType.DENY)));
    }
    acls.create(missing);
    acls.delete(without(existing, desired));
  }

  private static List<AclBinding> without(Collection<AclBinding> all, Collection<AclBinding> some) {
    Set<AclBinding> excluded = Set.copyOf(some);
    return all.stream().filter(acl -> !excluded.contains(acl)).toList();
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
    var acls = new Acls(wire);
    // Owners with shorter names get this user's prefixes back.
    acls.delete(
        OwnerAcls.prefixDenials(acls.read(AclPermissionType.ALLOW)).stream()
            .filter(denial -> denial.pattern().name().equals(user))
            .toList());
    acls.deleteAllOf(user);
  }

  void setQuotas(ApplyKafkaUser.ClientQuotas quotas) {
    var alteration =
        new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
            List.of(
                quota("producer_byte_rate", quotas.producerByteRate()),
                quota("consumer_byte_rate", quotas.consumerByteRate()),
                quota("request_percentage", quotas.requestPercentage()),
                quota("controller_mutation_rate", quotas.controllerMutationRate())));
    KafkaResults.await(wire.admin().alterClientQuotas(List.of(alteration)).all());
  }

  /** A quota without a value is removed. */
  static ClientQuotaAlteration.Op quota(String key, @Nullable String value) {
    return new ClientQuotaAlteration.Op(
        key,
        value == null
            ? null
            : ApplyKafkaUser.ClientQuotas.parseRate(value).orElseThrow().doubleValue());
  }
}
