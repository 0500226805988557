package io.upm.acceptance.node.common;

import static io.upm.acceptance.node.support.Advised.remedy;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.Stories;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Like {@link AdviceIT}, but for problems of running sets. The namespace assigns a UID as on
 * OpenShift, so this also checks that a set keeps that UID along with its volumes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("side-by-side")
@Tag("redis")
@FollowsHints({
  "RESUME",
  "PARAMETERS",
  "RESTART_SET",
  "FIXED_SIZE",
  "DRIFT",
  "KEEP_VOLUME",
  "BACKUPS",
  "VOLUME_OWNER",
  "FULL",
  "PASSWORDS",
  "START_SET",
  "LOGS",
  "MEMORY",
  "REVERT",
  "SWITCHOVER",
  "NEW_CLAIM",
  "STORAGE_CLASS",
  "SCHEDULE"
})
class RunningAdviceIT {
  private static final String USER = "1000680000";
  private static final String MANIFEST = "/DATA_MOUNT/redis/appendonlydir/appendonly.aof.manifest";

  private final NodeFaults nodes = NodeFaults.ofClusterUnderTest();
  private Cluster cluster;
  private Advised upm;

  @BeforeAll
  void makeNamespace() {
    cluster = Cluster.inNamespace("acceptance-advice-running");
    cluster.giveUser(USER);
    upm = new Advised(cluster);
  }

  @AfterAll
  void removeNamespace() {
    cluster.close();
  }

  @Test
  void theAdviceFixesSetsThatRan(@TempDir Path folder) throws IOException {
    String host = URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost();
    try (var store = HostStore.start(host, folder)) {
      Stories.atOnce(
          this::parameters,
          this::claims,
          this::volume,
          this::crashes,
          this::pair,
          () -> schedule(startedWithNewClaim("nightly"), store));
    }
  }

  private void parameters() {
    var set = started("tuned", "parameters: {hz: 20}");
    assertThat(set.ask("-n", "5", "SET", "key", "kept")).isEqualTo("OK");

    set.change("{\"pause\": true, \"parameters\": {\"databases\": 2}}");
    upm.await(set.name(), remedy("RESUME", "")).type();
    upm.await(set.name(), remedy("PARAMETERS", "last valid configuration"))
        .edit("s/databases: 2/databases: 8/");
    upm.await(set.name(), remedy("RESTART_SET", "databases needs a restart")).type("unitset/");
    assertThat(upm.awaitWell(set.name())).doesNotContain("paused");
    assertThat(set.ask("CONFIG", "GET", "databases")).endsWith("8");
    DataSafety.verify(
        "the acknowledged key is there",
        () -> assertThat(set.ask("-n", "5", "GET", "key")).isEqualTo("kept"));

    set.ask("CONFIG", "SET", "hz", "30");
    set.change(
        "{\"storages\": [{\"name\": \"data\", \"mountPath\": \"/DATA_MOUNT\", \"size\": \"2Gi\"}]}");
    upm.await(set.name(), remedy("FIXED_SIZE", "does not allow volume expansion"))
        .edit("s/size: 2Gi/size: 1Gi/");
    upm.await(set.name(), remedy("DRIFT", "Drifted")).edit("s/hz: 20/hz: 30/");
    upm.awaitWell(set.name());
  }

  private void claims() {
    var set = started("claims", "");
    assertThat(set.ask("SET", "key", "kept")).isEqualTo("OK");

    set.kubectl("delete pvc claims-0-data --wait=false");
    upm.await(set.name(), remedy("KEEP_VOLUME", "claims-0-data is being deleted")).type();
    upm.awaitWell(set.name());
    DataSafety.verify(
        "the acknowledged key is there", () -> assertThat(set.ask("GET", "key")).isEqualTo("kept"));
    assertThat(set.run("id -u")).isEqualTo(USER);
    // The advice has set the volume to Retain, so it would outlive the namespace.
    set.kubectl(
        "patch pv \"$(kubectl -n %s get pvc claims-0-data -o jsonpath={.spec.volumeName})\""
                .formatted(cluster.namespace)
            + " --patch '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}'");

    set.kubectl("delete pvc/claims-0-data pod/claims-0 --wait=false");
    upm.await(set.name(), remedy("BACKUPS", "claims-0-data is new")).type();
    upm.awaitWords(set.name(), "--accept-data-loss").type("upm start");
    upm.awaitWell(set.name());
    assertThat(set.ask("DBSIZE")).isEqualTo("0");
  }

  private void volume() {
    var set = new SmallRedis(cluster, "volume");
    try (var volume = new RootVolume(cluster, nodes, "volume-0-data")) {
      set.apply("", "size: 1Gi", "size: 1Gi, storageClassName: growing");
      assertThat(upm.await(set.name(), remedy("VOLUME_OWNER", "runs as user " + USER)).type())
          .contains(volume.name());
      volume.giveTo(USER);
      set.awaitReady();

      volume.fill();
      upm.await(set.name(), remedy("FULL", "the data volume is full"))
          .edit("s/size: 1Gi/size: 2Gi/");
      volume.growWithItsClaim();

      set.kubectl("patch secret volume --patch '{\"stringData\": {\"admin\": \"\"}}'");
      showSecretSoon(set, "empty");
      upm.await(set.name(), remedy("PASSWORDS", "no password for user \"admin\""))
          .edit("s/^  admin: .*/  admin: YS0x/");
      showSecretSoon(set, "reverted");
      upm.awaitWell(set.name());
    }
  }

  /** The kubelet refreshes a Pod's Secrets once a minute, and whenever the Pod changes. */
  private static void showSecretSoon(SmallRedis set, String state) {
    set.kubectl("annotate --overwrite pod %s secret=%s".formatted(set.unit(), state));
  }

  private void crashes() {
    var set = started("crashes", "");

    Advised.shell("upm stop crashes -n " + cluster.namespace, "");
    upm.await(set.name(), remedy("START_SET", "Stopped")).type();
    set.awaitReady();

    set.run("echo 'written by hand' >>" + MANIFEST);
    // A clean shutdown of Redis 8 would rewrite the manifest.
    set.run("kill -9 " + processId(set));
    Advised.Line logs = upm.await(set.name(), remedy("LOGS", "exited with code 1. Engine log: "));
    assertThat(logs.type()).contains("written by hand");
    set.run("sed -i '/written by hand/d' " + MANIFEST);
    upm.awaitWell(set.name());

    // A limit can't be lowered below the data's size, so the data grow behind the server's back.
    set.run(
        "printf '*4\\r\\n$8\\r\\nSETRANGE\\r\\n$5\\r\\nlarge\\r\\n$9\\r\\n300000000\\r\\n$1\\r\\nx\\r\\n'"
            + " >>\"$(ls -v %s | tail -n 1)\""
                .formatted(MANIFEST.replace("manifest", "*.incr.aof")));
    set.run("kill " + processId(set));
    awaitOutOfMemory(set).edit("s/memory: 256Mi/memory: 1Gi/");
    upm.awaitWell(set.name());
    assertThat(set.ask("STRLEN", "large")).isEqualTo("300000001");
  }

  private static String processId(SmallRedis set) {
    return set.ask("INFO", "server").replaceFirst("(?s).*process_id:(\\d+).*", "$1");
  }

  /** Depending on the node's cgroups, the kernel kills the engine alone or its whole container. */
  private Advised.Line awaitOutOfMemory(SmallRedis set) {
    List<String> causes = List.of("ended by signal 9", "OOMKilled");
    return upm.await(
        set.name(),
        causes,
        status ->
            causes.stream()
                .flatMap(cause -> remedy("MEMORY", cause).in(status).stream())
                .findFirst());
  }

  private void pair() {
    var set = new SmallRedis(cluster, "pair");
    set.apply("topology: {mode: replication}", "units: 1", "units: 2");
    cluster.awaitReady(set.name(), 2);
    assertThat(set.ask("SET", "key", "kept")).isEqualTo("OK");

    set.change(
        """
        {"extraVolume": [{"volumeMountPath": "/x",
          "volume": {"name": "x", "persistentVolumeClaim": {"claimName": "absent"}}}]}
        """);
    cluster.await("the rollout is halted", () -> isHaltedForLong(set, "pair-1"));
    upm.await(set.name(), remedy("REVERT", "the rollout is halted"))
        .edit("/^  extraVolume:/,/^    volumeMountPath:/d");
    upm.awaitWell(set.name());

    Advised.shell("upm switchover pair --to pair-1 -n " + cluster.namespace, "");
    Advised.shell("upm fence pair-0 -n " + cluster.namespace, "");
    set.change("{\"units\": 1}");
    Advised.Line advice = upm.await(set.name(), remedy("SWITCHOVER", "pair-1 is the primary"));
    Advised.shell("upm unfence pair-0 -n " + cluster.namespace, "");
    // The set now switches over by itself. Wait for that, so that the command doesn't race with it.
    cluster.await("pair-1 is removed", () -> cluster.find("Unit", "pair-1").isEmpty());
    assertThat(advice.type("upm switchover")).containsPattern("pair-0 is (already )?the primary");
    upm.awaitWell(set.name());
    DataSafety.verify(
        "the acknowledged key is there",
        () -> assertThat(set.ask("SET", "key", "written", "GET")).isEqualTo("kept"));
  }

  /**
   * Whether the rollout is halted. Once the unit reports its missing volume, this backdates the
   * Ready condition by ten minutes, which saves a wait of five.
   */
  private boolean isHaltedForLong(SmallRedis set, String unit) {
    var found = cluster.find("Unit", unit).orElseThrow();
    if (Cluster.condition(found, "Ready", "message").contains("absent")
        && Cluster.at(found, "status", "conditions") instanceof List<?> conditions) {
      int ready =
          conditions.stream().map(one -> ((Map<?, ?>) one).get("type")).toList().indexOf("Ready");
      Instant since = Instant.now().minus(Duration.ofMinutes(10)).truncatedTo(ChronoUnit.SECONDS);
      String patch =
          """
          [{"op": "test", "path": "/status/conditions/%1$d/type", "value": "Ready"},
           {"op": "replace", "path": "/status/conditions/%1$d/lastTransitionTime", "value": "%2$s"}]
          """
              .formatted(ready, since);
      cluster
          .client
          .resource(found)
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON), patch);
    }
    return Cluster.conditions(cluster.find("UnitSet", set.name()).orElseThrow()).contains("halted");
  }

  /**
   * Only a scheduled Pod blocks the deletion of its PVC. The scheduler can't place this Pod, so the
   * test binds it to a node.
   */
  private SmallRedis startedWithNewClaim(String name) {
    var set = new SmallRedis(cluster, name);
    String claim = set.unit() + "-data";
    set.apply("", "size: 1Gi", "size: 1Gi, storageClassName: absent");
    cluster.await(
        "a Pod and its claim",
        () -> cluster.pod(set.unit()).isPresent() && uidOf(claim).isPresent());
    String first = uidOf(claim).orElseThrow();
    String node = cluster.client.nodes().list().getItems().getFirst().getMetadata().getName();
    set.kubectl(
        """
        create --filename - <<END
        {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "%s"}, "target": {"name": "%s"}}
        END
        """
            .formatted(set.unit(), node));
    cluster.await(
        "the Pod's node knows it",
        () -> cluster.pod(set.unit()).orElseThrow().getStatus().getStartTime() != null);

    set.kubectl("delete pvc %s --wait=false".formatted(claim));
    upm.await(name, remedy("NEW_CLAIM", "there is no volume yet")).type();
    cluster.await(
        "another claim", () -> uidOf(claim).filter(uid -> !uid.equals(first)).isPresent());
    upm.await(name, remedy("STORAGE_CLASS", "\"absent\"")).type("edit", "s/absent/standard/");
    set.awaitReady();
    return set;
  }

  private Optional<String> uidOf(String claim) {
    return Optional.ofNullable(
            cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace)
                .withName(claim)
                .get())
        .map(found -> found.getMetadata().getUid());
  }

  /**
   * The first backup is labeled as if an earlier schedule of the same name had created it, so the
   * test waits for only one scheduled run.
   */
  private void schedule(SmallRedis set, HostStore store) {
    cluster.apply(store.secret("store", ""));
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: %1$s-first, labels: {upm.io/backup-schedule: %1$s}}
        spec: %2$s
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupSchedule
        metadata: {name: %1$s}
        spec: {schedule: "* * * * *", backup: %2$s}
        """
            .formatted(
                set.name(),
                """
                {unitSet: %s, type: redis, action: backup, secretRef: {name: store}, \
                parameters: {destination: "s3://absent/", endpoint: "%s"}}\
                """
                    .formatted(set.name(), store.endpoint())));

    Advised.Line advice = upm.await(set.name(), remedy("SCHEDULE", " failed: "));
    assertThat(advice.type("", "s,s3://absent,s3://%s,".formatted(HostStore.BUCKET)))
        .contains(set.name() + "-first");
    cluster.await(
        "the next backup succeeds",
        () -> cluster.is("BackupSchedule", set.name(), "LastBackupSucceeded"));
    set.kubectl(
        "patch backupschedule %s --type merge --patch '{\"spec\": {\"suspend\": true}}'"
            .formatted(set.name()));
    upm.awaitWell(set.name());
  }

  private SmallRedis started(String name, String more, String... changes) {
    var set = new SmallRedis(cluster, name);
    set.apply(more, changes);
    set.awaitReady();
    return set;
  }
}
