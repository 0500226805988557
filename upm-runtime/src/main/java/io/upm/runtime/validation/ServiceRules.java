package io.upm.runtime.validation;

import io.upm.api.ServiceSpec;
import io.upm.api.ServiceSpec.Type;
import io.upm.api.UnitSetSpec;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the Service settings. */
final class ServiceRules {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern NETWORK =
      Pattern.compile(
          OCTET
              + "(\\."
              + OCTET
              + "){3}/(3[0-2]|[12]?\\d)|[0-9a-fA-F:]{2,39}/(12[0-8]|1[01]\\d|[1-9]?\\d)");
  private static final String NEEDS_LOAD_BALANCER =
      "it requires type: LoadBalancer, so set that or omit this field";

  private ServiceRules() {}

  static List<Problem> check(UnitSetSpec spec) {
    var problems = new ArrayList<Problem>();
    checkService("spec.externalService", spec.externalService(), problems);
    checkService("spec.unitService", spec.unitService(), problems);
    if (spec.topology() != null) {
      checkService("spec.topology.service", spec.topology().service(), problems);
    }
    return problems;
  }

  private static void checkService(
      String field, @Nullable ServiceSpec service, List<Problem> problems) {
    if (service == null) {
      return;
    }
    service.annotations().keySet().stream()
        .filter(key -> !LabelKeys.isValid(key))
        .forEach(key -> problems.add(new Problem(field + ".annotations", key, LabelKeys.ALLOWED)));
    if (service.externalTrafficPolicy() != null && service.typeOrDefault() == Type.CLUSTER_IP) {
      problems.add(
          new Problem(
              field + ".externalTrafficPolicy",
              service.externalTrafficPolicy().text(),
              "it requires type: NodePort or LoadBalancer, so set that or omit this field"));
    }
    checkLoadBalancer(field, service, problems);
  }

  private static void checkLoadBalancer(String field, ServiceSpec service, List<Problem> problems) {
    boolean isLoadBalancer = service.typeOrDefault() == Type.LOAD_BALANCER;
    String balancer = service.loadBalancerClass();
    if (balancer != null && !LabelKeys.isValid(balancer)) {
      problems.add(new Problem(field + ".loadBalancerClass", balancer, LabelKeys.ALLOWED));
    } else if (balancer != null && !isLoadBalancer) {
      problems.add(new Problem(field + ".loadBalancerClass", balancer, NEEDS_LOAD_BALANCER));
    }
    Boolean ports = service.allocateLoadBalancerNodePorts();
    if (ports != null && !isLoadBalancer) {
      problems.add(
          new Problem(
              field + ".allocateLoadBalancerNodePorts", ports.toString(), NEEDS_LOAD_BALANCER));
    }
    var seen = new HashSet<String>();
    for (String range : service.loadBalancerSourceRanges()) {
      if (!NETWORK.matcher(range).matches()) {
        problems.add(
            new Problem(
                field + ".loadBalancerSourceRanges",
                range,
                "use a network in CIDR notation, such as 10.0.0.0/8"));
      } else if (!isLoadBalancer) {
        problems.add(new Problem(field + ".loadBalancerSourceRanges", range, NEEDS_LOAD_BALANCER));
      } else if (!seen.add(range)) {
        problems.add(
            new Problem(field + ".loadBalancerSourceRanges", range, "each network must be unique"));
      }
    }
  }
}
