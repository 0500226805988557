package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaResults;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Reserves a set of controllers for one set of brokers. A second broker set would have the same
 * ids, and Kafka lets an empty broker replace one that is down. The reservation is an ACL that
 * grants no client anything, because ACLs are the only data that can be read from controllers
 * without a broker.
 */
record ControllersClaim(LocalNode node) {
  private static final ResourcePattern BROKERS =
      new ResourcePattern(ResourceType.TOPIC, "__upm_brokers", PatternType.LITERAL);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * Controllers that are reserved for this UnitSet.
   *
   * @param hadBrokers whether one of their brokers has been ready before, so that there may be data
   */
  record Claimed(String cluster, boolean hadBrokers) {}

  /**
   * Reserves the controllers. Until that is confirmed, it throws an exception that says what it is
   * waiting for.
   */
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
    if (cluster.controllerId() < KafkaEngine.FIRST_CONTROLLER_ID) {
      throw notYet(set, "their mode isn't controller");
    }
    String ownPrincipal = "UnitSet:" + node.instance().identity().set();
    try (KafkaConnection wire = connect(cluster.brokers().find(cluster.controllerId()).host())) {
      List<String> owners = owners(wire);
      if (owners.isEmpty()) {
        // The next attempt reads the ACL again, because another UnitSet may be reserving them at
        // the same time.
        var claim =
            new AclBinding(
                BROKERS,
                new AccessControlEntry(
                    ownPrincipal, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
        KafkaResults.await(wire.admin().createAcls(List.of(claim)).all());
        throw notYet(set, "it has just reserved them");
      }
      if (!owners.equals(List.of(ownPrincipal))) {
        throw notYet(
            set,
            "they are used by %s; give this UnitSet its own controllers"
                .formatted(String.join(" and ", owners)));
      }
      return new Claimed(cluster.clusterId(), hadBrokers(wire));
    }
  }

  private static List<String> owners(KafkaConnection wire) {
    DescribeAclsResponseData found =
        wire.send(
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
  private static boolean hadBrokers(KafkaConnection wire) {
    String retention = "log.retention.ms";
    return DynamicConfigs.read(wire, List.of(DynamicConfigs.ALL_BROKERS), List.of(retention))
        .getOrDefault(DynamicConfigs.ALL_BROKERS, Map.of())
        .containsKey(retention);
  }

  private DescribeClusterResponseData describe(String set) {
    var reasons = new ArrayList<String>();
    for (String host : KafkaEngine.controllers(node.instance())) {
      try (KafkaConnection wire = connect(host)) {
        DescribeClusterResponseData cluster =
            wire.send(new DescribeClusterRequestData().setEndpointType((byte) 2));
        if (cluster.brokers().find(cluster.controllerId()) != null) {
          return cluster;
        }
        reasons.add("there is no active controller");
      } catch (PluginException e) {
        reasons.add(
            e.getCause() instanceof SSLHandshakeException
                ? e.getMessage()
                    + ". The brokers' ca.crt needs the controllers' CA. UPM adds it to the default certificate within two minutes. Add it to your own"
                : String.valueOf(e.getMessage()));
      }
    }
    throw notYet(set, reasons.getFirst());
  }

  private KafkaConnection connect(String host) {
    return node.connect(host, KafkaEngine.CONTROLLER.number(), TIMEOUT);
  }

  private static PluginException notYet(String set, String reason) {
    return PluginException.retryable(
        "waiting for the controllers of UnitSet %s: %s".formatted(set, reason), null);
  }
}
