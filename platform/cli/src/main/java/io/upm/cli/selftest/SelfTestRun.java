package io.upm.cli.selftest;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupStore;
import io.upm.api.EngineSpec;
import io.upm.api.ImagePullSecretSpec;
import io.upm.api.SetBackupSpec;
import io.upm.cli.text.SelfTestReport.EngineResult;
import io.upm.cli.text.SelfTestReport.StepResult;
import io.upm.operations.bucket.BucketReader;
import io.upm.runtime.engine.Engine;
import io.upm.spi.engine.SelfTestProfile;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** One run of the self-test: its engines one at a time, and the cleanup. */
final class SelfTestRun implements AutoCloseable {
  /** The user's BackupStore, and this machine's connection to its bucket. */
  record Bucket(BackupStore store, BucketReader objects) {}

  private final KubernetesClient client;
  private final NestedCommands commands;
  private final SelfTestSteps steps;
  private final SelfTestNamespace namespace;
  private final Optional<Bucket> bucket;

  SelfTestRun(KubernetesClient client, NestedCommands commands, Optional<Bucket> bucket) {
    this.client = client;
    this.commands = commands;
    this.steps = commands.steps();
    this.namespace = new SelfTestNamespace(client, commands.namespace(), steps);
    this.bucket = bucket;
  }

  /** Creates the namespace, unless this machine couldn't clean up the bucket afterwards. */
  void begin(SelfTestPreflight preflight, List<String> pullSecrets) {
    bucket.ifPresent(one -> one.objects().folders(folderIn(one)));
    namespace.create(preflight.objectsToCopy(pullSecrets, bucket.map(Bucket::store)));
    steps.print("created namespace " + namespace.name());
  }

  /**
   * Tests an engine whose plugin has a self-test.
   *
   * @param options the options for {@code upm create}
   * @param reasonToKeep why the sets must not be deleted afterwards
   */
  EngineResult test(
      EngineSpec installed,
      Engine plugin,
      List<String> options,
      List<String> pullSecrets,
      Optional<String> reasonToKeep) {
    SelfTestProfile profile = plugin.selfTest().orElseThrow();
    SelfTestPlan plan = SelfTestPlan.of(installed, bucket.map(one -> one.store().getSpec()));
    var skips =
        new EngineSelfTest.Skips(
            plan.failoverObstacle(),
            plan.backupObstacle(plugin.backupProfile(plan.modeName())),
            reasonToKeep);
    var fields = new HashMap<String, Object>();
    fields.put("imagePullSecrets", pullSecrets.stream().map(ImagePullSecretSpec::new).toList());
    if (skips.backup().isEmpty() && !profile.clock().isEmpty()) {
      // Turning on log archiving later could restart the units.
      fields.put("backup", SetBackupSpec.in(bucket.orElseThrow().store().getMetadata().getName()));
    }
    var set =
        new TestedUnitSet(
            client, commands, plugin, new TestedUnitSet.Desired(plan.units(), options, fields));
    return new EngineSelfTest(installed.type(), set, profile, steps).run(skips);
  }

  /** Returns the result of a cleanup that is left to the user. */
  StepResult keep() {
    return StepResult.skipped(
        "cleanup",
        "Namespace %s and its backups were kept. To delete them, run: %s"
            .formatted(namespace.name(), commands.cleanupCommand()));
  }

  /** Cleans up after an earlier run, whose namespace the user has named. */
  StepResult cleanUpEarlierRun() {
    namespace.requireOwnLabel();
    return cleanUp();
  }

  StepResult cleanUp() {
    StepResult result = steps.runCleanup(this::deleteEverything);
    return result.failed()
        ? result.withDetails(List.of("To try again, run: " + commands.cleanupCommand()))
        : result;
  }

  /**
   * The bucket comes after the namespace, because a database archives logs until it has stopped.
   */
  private String deleteEverything() throws InterruptedException {
    namespace.delete();
    String volumes;
    try {
      bucket.ifPresent(one -> one.objects().deleteFolder(folderIn(one)));
    } finally {
      volumes = namespace.deleteVolumes();
    }
    return "Namespace %s %s deleted. %s"
        .formatted(
            namespace.name(),
            bucket
                .map(one -> "and %s were".formatted(one.objects().location(folderIn(one))))
                .orElse("was"),
            volumes);
  }

  private String folderIn(Bucket target) {
    return target.store().getSpec().keyPrefix() + namespace.name() + "/";
  }

  @Override
  public void close() {
    bucket.ifPresent(one -> one.objects().close());
  }
}
