package io.upm.plugin.kafka.provision;

import io.upm.plugin.kafka.client.Acls;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Decides the ACLs of a topic's owner. Has no side effects.
 *
 * <p>An owner has the groups and transactional ids that start with its name, with or without a
 * separator. The longer name wins: if another user has its own name as a prefix too, a deny rule
 * keeps the owner {@code shop} out of {@code shopping*}. An owner is a user with exactly an owner's
 * grants, so a user with other declared grants is never restricted.
 */
public final class OwnerAcls {
  private OwnerAcls() {}

  /** Returns an owner's privileges by resource, as in a DatabaseUser's grants. */
  public static Map<String, List<String>> grants(String topic, String user) {
    return Map.of(
        topic,
        List.of("ALL"),
        "group:" + user + "*",
        List.of("READ", "DELETE"),
        "transactionalId:" + user + "*",
        List.of("WRITE"));
  }

  /**
   * Returns the deny rules that keep owners out of other users' prefixes.
   *
   * @param allowed what all users are allowed from any host
   */
  static Set<AclBinding> prefixDenials(Collection<AclBinding> allowed) {
    // Each user's call runs this for all users, so it must not compare each with each.
    NavigableMap<String, List<ResourcePattern>> claimed =
        allowed.stream()
            .filter(OwnerAcls::isOnOwnPrefix)
            .map(AclBinding::pattern)
            .collect(
                Collectors.groupingBy(ResourcePattern::name, TreeMap::new, Collectors.toList()));
    var denials = new HashSet<AclBinding>();
    allowed.stream()
        .collect(Collectors.groupingBy(Acls::userOf, Collectors.toSet()))
        .forEach((user, acls) -> {
          var longer = claimed.subMap(user, false, user + Character.MAX_VALUE, false);
          if (!longer.isEmpty() && isOwner(user, acls)) {
            longer.values().stream()
                .flatMap(List::stream)
                .forEach(prefix -> denials.add(Acls.deny(user, prefix, AclOperation.ALL)));
          }
        });
    return denials;
  }

  /**
   * Returns the deny rules that keep the users who have all privileges on a deleted topic from
   * creating it again. Their producers would do that by themselves, with the default settings.
   */
  static List<AclBinding> creationDenials(String topic, Collection<AclBinding> allowed) {
    return allowed.stream()
        .filter(acl -> isAllOnOneTopic(acl) && acl.pattern().name().equals(topic))
        .filter(acl -> !Acls.userOf(acl).equals("*"))
        .map(acl -> Acls.deny(Acls.userOf(acl), acl.pattern(), AclOperation.CREATE))
        .toList();
  }

  private static boolean isOwner(String user, Set<AclBinding> acls) {
    return acls.stream()
        .filter(OwnerAcls::isAllOnOneTopic)
        .findAny()
        .map(acl -> Acls.allow(user, grants(acl.pattern().name(), user)))
        .filter(acls::equals)
        .isPresent();
  }

  private static boolean isAllOnOneTopic(AclBinding acl) {
    return acl.pattern().resourceType() == ResourceType.TOPIC
        && acl.pattern().patternType() == PatternType.LITERAL
        && acl.entry().operation() == AclOperation.ALL;
  }

  private static boolean isOnOwnPrefix(AclBinding acl) {
    return acl.pattern().resourceType() != ResourceType.TOPIC
        && acl.pattern().patternType() == PatternType.PREFIXED
        && acl.pattern().name().equals(Acls.userOf(acl));
  }
}
