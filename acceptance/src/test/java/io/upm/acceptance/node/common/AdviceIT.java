package io.upm.acceptance.node.common;

import static io.upm.acceptance.node.support.Advised.remedy;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Advised.Told;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.Stories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the advice of {@code upm status} for UnitSets that don't start. Each advised command is
 * run verbatim, and the set must end up healthy. Startup takes most of the time, so each set has
 * several mistakes, which appear one after the other.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("side-by-side")
@Tag("redis")
@FollowsHints({
  "SERVICE_ACCOUNT",
  "REFUSED",
  "PRIORITY",
  "POD_SECURITY",
  "LIMIT_RANGE",
  "QUOTA",
  "STORAGE_CLASS",
  "NODE_AFFINITY",
  "INSUFFICIENT_RESOURCES",
  "POD_AFFINITY",
  "CERT_MANAGER",
  "MISSING",
  "KEY_OF_VOLUME",
  "SPEC",
  "IMAGE",
  "KEY"
})
class AdviceIT {
  private Cluster cluster;
  private Advised upm;

  /**
   * One mistake in a UnitSet.
   *
   * @param command text that selects which advised commands to run; empty for all of them
   * @param edit the sed script that stands in for the user's editor
   */
  record Mistake(Told told, String command, String edit) {}

  @BeforeAll
  void makeNamespace(@TempDir Path folder) {
    cluster = Cluster.inNamespace("acceptance-advice");
    upm = new Advised(cluster);
    cluster.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: there}
        data: {present: x}
        ---
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: few}
        spec: {hard: {limits.memory: 3Gi}}
        ---
        apiVersion: v1
        kind: LimitRange
        metadata: {name: range}
        spec: {limits: [{type: Container, max: {memory: 10Gi}}]}
        """);
    Advised.shell(
        """
        set -e
        kubectl label namespace %1$s pod-security.kubernetes.io/enforce=restricted
        cd %2$s
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=own -keyout tls.key -out tls.crt
        kubectl -n %1$s create secret generic own --from-file=. --from-file=ca.crt=tls.crt
        """
            .formatted(cluster.namespace, folder),
        "");
  }

  @AfterAll
  void removeNamespace() {
    cluster.close();
  }

  @Test
  void theAdviceFixesSetsThatDoNotStart() {
    Stories.atOnce(this::refused, this::unplaced, this::unmounted, this::withoutContainer);
  }

  private void refused() {
    var set = new SmallRedis(cluster, "refused");
    cluster.apply(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: refused-headless-svc}
        spec: {clusterIP: None}
        """);
    set.apply(
        """
        serviceAccountName: backups
        priorityClassName: urgent
        env: [{name: X, valueFrom: {fieldRef: {fieldPath: metadata.nom}}}]
        extraVolume: [{volume: {name: x, hostPath: {path: /tmp}}, volumeMountPath: /x}]
        """,
        "memory: 256Mi",
        "memory: 20Gi");
    upm.awaitWords(set.name(), "already exists").type("refused-headless-svc");
    follow(
        set,
        new Mistake(remedy("SERVICE_ACCOUNT", "\"backups\" not found"), "create", ""),
        new Mistake(remedy("REFUSED", "fieldPath"), "", "s/metadata.nom/metadata.name/"),
        new Mistake(remedy("PRIORITY", "name urgent"), "", "/priorityClassName: urgent/d"),
        new Mistake(
            remedy("POD_SECURITY", "hostPath"),
            "unitset",
            "s/hostPath:/configMap:/; s,path: /tmp,name: there,"),
        new Mistake(remedy("LIMIT_RANGE", "maximum memory usage"), "", "s/20Gi/4Gi/"),
        new Mistake(remedy("QUOTA", "exceeded quota: few"), "resourcequota", "s/3Gi/9Gi/"));
  }

  private void unplaced() {
    var set = new SmallRedis(cluster, "unplaced");
    set.apply(
        """
        nodeAffinityPreset: [{key: kubernetes.io/os, values: [plan9]}]
        topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]
        """,
        "size: 1Gi",
        "size: 1Gi, storageClassName: fast-ssd",
        "cpu: 50m",
        "cpu: 900");
    follow(
        set,
        new Mistake(remedy("STORAGE_CLASS", "\"fast-ssd\""), "", "s/fast-ssd/standard/"),
        new Mistake(remedy("NODE_AFFINITY", "node affinity"), "", "s/plan9/linux/"),
        new Mistake(
            remedy("INSUFFICIENT_RESOURCES", "Insufficient cpu"), "", "s/cpu: .*900.*/cpu: 50m/"),
        new Mistake(
            remedy("POD_AFFINITY", "topology spread"), "", "s/DoNotSchedule/ScheduleAnyway/"));
  }

  private void unmounted() {
    var set = new SmallRedis(cluster, "unmounted");
    set.apply(
        """
        certificateProfile: {rootSecret: own, organizations: [Example]}
        extraVolume:
          - volume: {name: x, configMap: {name: not-there, items: [{key: absent, path: x}]}}
            volumeMountPath: /x
        """);
    follow(
        set,
        new Mistake(
            remedy("CERT_MANAGER", "CertManagerMissing"),
            "",
            "/^  certificateProfile:/,/rootSecret/c\\  certificateSecret: {name: own}"),
        new Mistake(remedy("MISSING", "configmap \"not-there\""), "", "s/not-there/there/"),
        new Mistake(remedy("KEY_OF_VOLUME", "key: absent"), "", "s/absent/present/"));
  }

  private void withoutContainer() {
    var set = new SmallRedis(cluster, "image");
    set.apply(
        """
        edition: missing
        env: [{name: X, valueFrom: {secretKeyRef: {name: image, key: more}}}]
        """,
        "secret: {name: image",
        "secret: {name: not-there");
    follow(
        set,
        new Mistake(remedy("SPEC", "\"not-there\""), "", "s/not-there/image/"),
        new Mistake(remedy("IMAGE", "redis:8.8.0-missing"), "", "/edition: missing/d"),
        new Mistake(
            remedy("KEY", "couldn't find key"), "edit secret", "s/^data:/data:\\n  more: eA==/"));
  }

  /** Fixes the mistakes in the order in which Kubernetes reports them. */
  private void follow(SmallRedis set, Mistake... mistakes) {
    var left = new ArrayList<>(List.of(mistakes));
    while (!left.isEmpty()) {
      Map.Entry<Mistake, Advised.Line> next =
          upm.await(
              set.name(),
              left.stream().map(one -> one.told().cause()).toList(),
              status ->
                  left.stream()
                      .flatMap(
                          one -> one.told().in(status).map(line -> Map.entry(one, line)).stream())
                      .findFirst());
      next.getValue().type(next.getKey().command(), next.getKey().edit());
      left.remove(next.getKey());
    }
    upm.awaitWell(set.name());
  }
}
