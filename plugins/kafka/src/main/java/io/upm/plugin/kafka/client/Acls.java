package io.upm.plugin.kafka.client;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Builds, reads and changes the ACLs that apply to users from any host. */
public record Acls(KafkaConnection wire) {
  private static final String USER = "User:";
  private static final String ANY_HOST = "*";

  /**
   * @param privileges Kafka's operations, by the resource of a grant
   */
  public static Set<AclBinding> allow(String user, Map<String, List<String>> privileges) {
    var acls = new HashSet<AclBinding>();
    privileges.forEach((resource, operations) -> {
      for (String operation : operations) {
        acls.add(
            binding(
                user, pattern(resource), AclOperation.valueOf(operation), AclPermissionType.ALLOW));
      }
    });
    return acls;
  }

  public static AclBinding deny(String user, ResourcePattern resource, AclOperation operation) {
    return binding(user, resource, operation, AclPermissionType.DENY);
  }

  public static String userOf(AclBinding acl) {
    return acl.entry().principal().substring(USER.length());
  }

  /**
   * Returns all users' rules of one type, including the latest changes. The connected broker is
   * asked, because another one may not have them yet.
   */
  public List<AclBinding> read(AclPermissionType type) {
    var filter =
        new AclBindingFilter(
            ResourcePatternFilter.ANY,
            new AccessControlEntryFilter(null, ANY_HOST, AclOperation.ANY, type));
    return read(filter).stream().filter(acl -> acl.entry().principal().startsWith(USER)).toList();
  }

  /** Likewise returns the rules that match a filter. */
  public List<AclBinding> read(AclBindingFilter filter) {
    PartitionState.awaitMetadata(wire);
    DescribeAclsResponseData response =
        wire.send(new DescribeAclsRequest.Builder(filter).build().data());
    return DescribeAclsResponse.aclBindings(response.resources());
  }

  public void create(Collection<AclBinding> acls) {
    if (!acls.isEmpty()) {
      KafkaResults.await(wire.admin().createAcls(acls).all());
    }
  }

  public void delete(Collection<AclBinding> acls) {
    deleteMatching(acls.stream().map(AclBinding::toFilter).toList());
  }

  /** Also deletes the user's deny rules, and those for single hosts. */
  public void deleteAllOf(String user) {
    var entries =
        new AccessControlEntryFilter(USER + user, null, AclOperation.ANY, AclPermissionType.ANY);
    deleteMatching(List.of(new AclBindingFilter(ResourcePatternFilter.ANY, entries)));
  }

  private void deleteMatching(List<AclBindingFilter> filters) {
    if (!filters.isEmpty()) {
      KafkaResults.await(wire.admin().deleteAcls(filters).all());
    }
  }

  private static AclBinding binding(
      String user, ResourcePattern resource, AclOperation operation, AclPermissionType type) {
    return new AclBinding(resource, new AccessControlEntry(USER + user, ANY_HOST, operation, type));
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
