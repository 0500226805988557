package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaWire;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Makes controllers those of one set of brokers. A second set would have the same ids, and Kafka
 * lets an empty broker take the place of one that is away. The claim is an ACL that allows no
 * client anything: of all that controllers keep, only those can be read without a broker.
 */
record ControllersClaim(LocalNode node) {
  private static final ResourcePattern BROKERS =
      new ResourcePattern(ResourceType.TOPIC, "__upm_brokers", PatternType.LITERAL);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /**
   * Controllers that are this set's.
   *
   * @param hadBrokers whether a broker of theirs has been ready before, so that there may be data
   */
  record Claimed(String cluster, boolean hadBrokers) {}

  /** Fails with what is awaited until they are this set's. */
  Claimed claim() {
    String set = node.instance().settings().getOrDefault(KafkaEngine.CONTROLLERS_SET, "").strip();
    if (!set.matches("[a-z0-9][a-z0-9-]*")) {
      throw PluginException.user(
          new Problem(
                  "spec.env." + KafkaEngine.CONTROLLERS_SET,
                  set,
                  "the name of a UnitSet in mode controller")
              .sentence());
    }
    DescribeClusterResponseData cluster = describe(set);
    if (cluster.controllerId() < KafkaEngine.FIRST_CONTROLLER) {
      throw awaits(set, "their mode isn't controller");
    }
    String own = "UnitSet:" + node.instance().identity().set();
    try (KafkaWire wire = connect(cluster.brokers().find(cluster.controllerId()).host())) {
      List<String> owners = owners(wire);
      if (owners.isEmpty()) {
        // It is read again at the next attempt, as another set may claim them now, too.
        var claim =
            new AclBinding(
                BROKERS,
                new AccessControlEntry(own, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
        wire.ask(
            new CreateAclsRequestData()
                .setCreations(List.of(CreateAclsRequest.aclCreation(claim))));
        throw awaits(set, "it has just claimed them");
      }
      if (!owners.equals(List.of(own))) {
        throw awaits(
            set,
            "they serve %s; give this set controllers of its own"
                .formatted(String.join(" and ", owners)));
      }
      return new Claimed(cluster.clusterId(), hadBrokers(wire));
    }
  }

  private static List<String> owners(KafkaWire wire) {
    DescribeAclsResponseData found =
        wire.ask(
            new DescribeAclsRequest.Builder(
                    new AclBindingFilter(BROKERS.toFilter(), AccessControlEntryFilter.ANY))
                .build()
                .data());
    return DescribeAclsResponse.aclBindings(found.resources()).stream()
        .map(acl -> acl.entry().principal())
        .filter(name -> name.startsWith("UnitSet:"))
        .toList();
  }

  /** Controllers list no topics, but each broker sets this default before it is ready. */
  private static boolean hadBrokers(KafkaWire wire) {
    String retention = "log.retention.ms";
    return DynamicConfigs.read(wire, List.of(DynamicConfigs.ALL_BROKERS), List.of(retention))
        .getOrDefault(DynamicConfigs.ALL_BROKERS, Map.of())
        .containsKey(retention);
  }

  private DescribeClusterResponseData describe(String set) {
    var reasons = new ArrayList<String>();
    for (String host : KafkaEngine.controllers(node.instance())) {
      try (KafkaWire wire = connect(host)) {
        DescribeClusterResponseData cluster =
            wire.ask(new DescribeClusterRequestData().setEndpointType((byte) 2));
        if (cluster.brokers().find(cluster.controllerId()) != null) {
          return cluster;
        }
        reasons.add("none leads");
      } catch (PluginException e) {
        reasons.add(String.valueOf(e.getMessage()));
      }
    }
    throw awaits(set, reasons.getFirst());
  }

  private KafkaWire connect(String host) {
    return node.connect(host, KafkaEngine.CONTROLLER.number(), LIMIT);
  }

  private static PluginException awaits(String set, String why) {
    return PluginException.retryable(
        "it waits for the controllers of UnitSet %s: %s".formatted(set, why), null);
  }
}
