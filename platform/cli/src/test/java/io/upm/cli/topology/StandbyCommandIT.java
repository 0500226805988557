package io.upm.cli.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.api.StandbyOfSpec;
import io.upm.api.StandbyReasons;
import io.upm.cli.ScriptedUser;
import io.upm.records.standby.FollowedSource;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.FollowerStatus.Liveness;
import io.upm.records.standby.FollowerStatus.Target;
import io.upm.records.standby.StandbyCodec;
import io.upm.records.standby.StandbySettings;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands for a standby against a real API server. The tests play the runtime. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StandbyCommandIT {
  private static final String SOURCE = "s3://backups/east/shop/orders/";
  private static final Instant TIME = Instant.parse("2026-01-01T10:00:00Z");
  private static final String PROMOTE = "promote orders --accept-data-loss --wait=false";
  private static final String UNIT_SETS = "unitsets." + Names.GROUP;
  private static final String CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: drills.upm.syntropycloud.io}
      spec:
        group: upm.syntropycloud.io
        scope: Namespaced
        names: {kind: Drill, plural: drills}
        versions:
        - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      """;

  private final TestCluster cluster = TestCluster.open();
  private final ScriptedUser user;

  StandbyCommandIT(@TempDir Path home) throws IOException {
    user = new ScriptedUser(home);
    cluster.client().resource(CRD).serverSideApply();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> topology().create() != null);
  }

  @BeforeEach
  void createStandby() {
    cluster.set("orders").delete();
    topology().delete();
    topology().create();
    cluster.apply("orders");
    patchField("{'source':'%s','delay':'1h'}".formatted(SOURCE), "kubectl");
    report(StandbyReasons.FOLLOWING, Liveness.ALIVE);
  }

  @AfterAll
  void close() {
    try (cluster) {
      cluster.client().resource(CRD).delete();
    }
  }

  @Test
  void detachesForADrillAndAttachesAgain() {
    user.types("n");
    assertThat(run("standby detach orders").err())
        .contains(SOURCE, "loses this standby's protection");
    assertThat(run("standby detach orders").failure(2)).contains("no terminal");
    assertThat(field().detach()).isNull();

    var detach = start("standby detach orders --yes --until", " 2026-01-01 11:00 Europe/Berlin");
    assertThat(field())
        .isEqualTo(new StandbyOfSpec(SOURCE, null, "1h", null, TIME.toString(), true));
    report(StandbyReasons.DETACHED, Liveness.UNKNOWN);
    assertThat(detach.join().ok()).contains("orders is detached, and accepts writes");
    assertThat(run("get").ok()).contains("detached");
    assertThat(run("status orders").out()).doesNotContain("is held");
    for (String refused : List.of(PROMOTE, "standby hold orders", "standby resume orders")) {
      assertThat(run(refused).failure(1)).contains("detached", "upm standby attach orders");
    }
    assertThat(run(PROMOTE).err()).contains("promote another standby");
    assertThat(isPromoted()).isFalse();

    assertThat(run("standby attach orders").failure(2)).contains("no terminal");
    user.types("y");
    var attach = start("standby attach orders");
    assertThat(field()).isEqualTo(new StandbyOfSpec(SOURCE, null, "1h", null, null, false));
    assertThat(attach).isNotDone();
    report(StandbyReasons.FOLLOWING, Liveness.ALIVE);
    assertThat(attach.join().ok()).contains("is a standby of " + SOURCE, "up to at least " + TIME);
    assertThat(attach.join().err()).contains("set aside");
  }

  @Test
  void holdsAdvancesAndResumes() {
    assertThat(run("standby hold orders --timeout 1s").failure(1)).contains("timed out");
    echo(StandbySettings.HOLD, Target.REACHED);
    assertThat(run("standby hold orders").ok()).contains("is held");
    run("standby attach orders").ok();
    assertThat(field().hold()).as("attach leaves a standby's hold alone").isTrue();
    assertThat(run("get").ok()).contains("held standby");
    assertThat(run("status orders").out()).contains("orders is held");
    assertThat(run("promote orders").err()).contains("spec.standbyOf.hold: true");

    echo(TIME, Target.NOT_REACHED);
    run("standby advance orders --timeout 1s --until", TIME).failure(1);
    assertThat(field().hold()).isNull();
    echo(TIME, Target.REACHED);
    assertThat(run("standby advance orders --until", TIME).ok()).contains("held at " + TIME);

    var resume = start("standby resume orders");
    report(StandbyReasons.FOLLOWING, Liveness.ALIVE);
    resume.join().ok();
    assertThat(resume.join().err()).contains("older than its delay of 1h");
    assertThat(field()).isEqualTo(new StandbyOfSpec(SOURCE, null, "1h"));
  }

  @Test
  void aPromotionNamesTheSourceThatItFences() {
    assertThat(run("promote orders").err())
        .contains(SOURCE + " is alive", "fences it", "upm standby detach orders");
    report(StandbyReasons.FOLLOWING, Liveness.SILENT);
    user.types("");
    assertThat(run(PROMOTE).err()).contains("is silent", "nothing was changed");
    assertThat(run(PROMOTE).failure(2)).contains("no terminal");
    assertThat(isPromoted()).isFalse();

    report(StandbyReasons.FOLLOWING, Liveness.UNKNOWN);
    assertThat(run(PROMOTE + " --yes").err()).contains("its state is unknown");
    assertThat(isPromoted()).isTrue();
    assertThat(cluster.set("orders").get().getSpec().standbyOf()).isNull();
  }

  @Test
  void aWithdrawnPromotionEndsTheCommand() {
    var command =
        CompletableFuture.supplyAsync(
            () -> run("promote orders --accept-data-loss --yes --timeout 1m"));
    await().atMost(Duration.ofMinutes(1)).until(() -> command.isDone() || isPromoted());
    topology()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            json(
                "{'metadata':{'annotations':null},'status':{'ready':false,'message':'North is the primary.'}}"));

    assertThat(command.join().failure(1)).contains("is withdrawn", "North is the primary.");
  }

  @Test
  void aRefusedTimeLeavesTheSpecAsItWas() {
    echo(TIME, Target.PASSED);

    assertThat(run(PROMOTE + " --yes --until", TIME).failure(1))
        .contains("already has commits after");
    assertThat(field()).isEqualTo(new StandbyOfSpec(SOURCE, null, "1h"));
  }

  @Test
  void promotesToATimeOnlyAfterTheAgentsHaveConfirmedIt() {
    assertThat(run(PROMOTE + " --yes --timeout 1s --until", TIME).failure(1))
        .contains("was not promoted");
    echo(TIME, Target.PASSED);
    assertThat(run(PROMOTE + " --yes --until", TIME).failure(1))
        .contains("already has commits after");
    assertThat(isPromoted()).isFalse();

    echo(TIME, Target.NOT_REACHED);
    user.types();
    run(PROMOTE + " --yes --until", TIME).ok();
    assertThat(isPromoted()).isTrue();
    report(StandbyReasons.PROMOTING, Liveness.ALIVE);
    run(PROMOTE + " --yes --until", TIME).ok();
  }

  @Test
  void aFencedSetSaysWhoseDataItResumesWith() {
    report(StandbyReasons.FENCED, Liveness.NOT_CHECKED);
    assertThat(run("promote orders").err()).contains("first applies the logs of " + SOURCE);
    patchField("null", "kubectl");
    assertThat(run("promote orders").err()).contains("its own data only", "fences it");
  }

  @Test
  void changesNothingForABadTimeOrASource() {
    for (String time :
        List.of("", "yesterday", "2026-01-01 10:00", "2999-01-01T00:00Z", "1970-01-01T00:00Z")) {
      assertThat(run("standby detach orders --until", time).failure(2)).contains("--until");
    }
    report(StandbyReasons.FOLLOWING, Liveness.UNKNOWN);
    assertThat(run("delete orders").err()).contains("is a standby of " + SOURCE);
    report(StandbyReasons.SOURCE, Liveness.UNKNOWN);
    assertThat(run("standby attach orders").failure(1)).contains("is not a standby");
    assertThat(run("delete orders").err()).contains("has or had a standby");
    assertThat(run(PROMOTE).failure(2)).contains("the primary already");
    assertThat(field()).isEqualTo(new StandbyOfSpec(SOURCE, null, "1h"));
  }

  @Test
  void namesTheChangeToCommitAndNoticesARevert() {
    patchField("{'delay':'2h'}", "argocd-controller");
    assertThat(run("standby hold orders").failure(2)).contains("no terminal");
    var hold = start("standby hold orders --yes");
    patchField("{'hold':null}", "argocd-controller");

    assertThat(hold.join().failure(1)).contains("has changed spec.standbyOf");
    assertThat(hold.join().err()).contains("Argo CD", "set spec.standbyOf.hold to true");
  }

  @Test
  void refusesACrdThatWouldDropTheField() {
    renameInCrd("hold", "absent");
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(run("standby hold orders --wait=false").failure(1)).contains("its CRDs"));
    } finally {
      renameInCrd("absent", "hold");
    }
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> run("standby hold orders --wait=false").ok());
  }

  private void renameInCrd(String from, String to) {
    String fields =
        "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/standbyOf/properties/";
    cluster
        .client()
        .apiextensions()
        .v1()
        .customResourceDefinitions()
        .withName(UNIT_SETS)
        .patch(
            PatchContext.of(PatchType.JSON),
            json("[{'op':'move','from':'%s','path':'%s'}]".formatted(fields + from, fields + to)));
  }

  private ScriptedUser.Result run(String words, Object... more) {
    String connection =
        " -n %s --kubeconfig %s".formatted(cluster.namespace(), TestCluster.kubeconfig());
    return user.run(words.replaceFirst("( --until)?$", connection + "$0"), more);
  }

  /** Returns once the command has changed the spec. */
  private CompletableFuture<ScriptedUser.Result> start(String words, Object... more) {
    StandbyOfSpec before = field();
    var command = CompletableFuture.supplyAsync(() -> run(words, more));
    await().atMost(Duration.ofMinutes(1)).until(() -> command.isDone() || !field().equals(before));
    return command.orTimeout(1, TimeUnit.MINUTES);
  }

  private StandbyOfSpec field() {
    return Objects.requireNonNull(cluster.set("orders").get().getSpec().standbyOf());
  }

  private void patchField(String value, String manager) {
    cluster
        .set("orders")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(manager)
                .build(),
            json("{'spec':{'standbyOf':%s}}".formatted(value)));
  }

  private boolean isPromoted() {
    return "3"
        .equals(
            topology().get().getMetadata().getAnnotations().get(Names.ANNOTATION_PROMOTE_STANDBY));
  }

  private Resource<HasMetadata> topology() {
    return cluster
        .client()
        .resource(
            "apiVersion: upm.syntropycloud.io/v1alpha1\nkind: Drill\nmetadata: {name: orders}")
        .inNamespace(cluster.namespace());
  }

  private void echo(Instant until, Target target) {
    report(
        StandbyReasons.FOLLOWING, new FollowerStatus(Liveness.ALIVE, Optional.of(until), target));
  }

  private void report(String reason, Liveness source) {
    report(reason, new FollowerStatus(source, Optional.empty(), Target.NOT_REACHED));
  }

  private void report(String reason, FollowerStatus follower) {
    boolean isStandby = !List.of(StandbyReasons.DETACHED, StandbyReasons.SOURCE).contains(reason);
    var unit =
        new HashMap<>(
            StandbyCodec.encodeStatus(
                new FollowedSource(
                    SOURCE,
                    3,
                    /* isStreaming= */ false,
                    Optional.of(TIME),
                    follower,
                    Optional.empty())));
    unit.put("ready", true);
    String status =
        isStandby
            ? "'facts':{'standby.role':'standby'},'topology':{'orders-0':%s}"
                .formatted(new JsonMapper().<JsonNode>valueToTree(unit))
            : "'source':'orders-0','topology':{'orders-0':{'ready':true}}";
    // Without a status subresource, this patch raises the generation too.
    long generation = topology().get().getMetadata().getGeneration() + 1;
    topology()
        .patch(
            PatchContext.of(PatchType.JSON),
            json(
                "[{'op':'add','path':'/status','value':{'ready':true,'observedGeneration':%d,%s}}]"
                    .formatted(generation, status)));
    cluster
        .set("orders")
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            json(
                "{'status':{'conditions':[{'type':'Standby','status':'%s','reason':'%s','message':'','lastTransitionTime':'%s'}]}}"
                    .formatted(isStandby ? "True" : "False", reason, TIME)));
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
