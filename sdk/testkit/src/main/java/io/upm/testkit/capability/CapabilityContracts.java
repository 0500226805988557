package io.upm.testkit.capability;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.upm.host.capability.PluginCapabilities;
import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.PluginUnderTest;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.UnitPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.opentest4j.TestAbortedException;

/**
 * Runs the contract of each capability that a plugin has, on real servers. A subclass supplies a
 * {@link Workload}. The plugin is called as the host calls it, so it may also have the actions of
 * SPI 0.1.4 instead of declared capabilities.
 *
 * <p>The servers run in containers of the image in the system property {@code upm.engine.image}.
 * Without that property, the contracts are skipped.
 */
public abstract class CapabilityContracts {
  private final PluginUnderTest subject;

  /**
   * @param subject usually the project's TCK class
   */
  protected CapabilityContracts(PluginUnderTest subject) {
    this.subject = subject;
  }

  /** Returns the workload. Without one, the contract of each capability of the plugin fails. */
  protected Optional<Workload> workload() {
    return Optional.empty();
  }

  /** Returns the images to run a capability's contract with. */
  protected List<String> images(Kind kind) {
    return List.of(LocalImages.configured());
  }

  /**
   * Override this to change the units of a contract, such as their parameters. The given plan has
   * the simplest mode that offers the capability.
   */
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return plan;
  }

  /** Override this to give each new unit what its Pod would have, such as a certificate. */
  protected void equip(TestUnit unit) throws Exception {}

  /** Returns the actions that take a full backup, other than that of {@code spec.backup}. */
  protected List<String> otherBackupMethods() {
    return List.of();
  }

  /**
   * Override this for an engine with its own S3 client. By default the bucket is a folder, which
   * only {@link io.upm.spi.store.ObjectStore} reaches. The contract closes the server.
   */
  protected Optional<S3Server> startS3Server() {
    return Optional.empty();
  }

  @TestFactory
  public final Stream<DynamicTest> backups() {
    return contract(
        Kind.BACKUPS, Workload.class, (_, plan) -> BackupContract.checks(backupMethods(plan)));
  }

  @TestFactory
  public final Stream<DynamicTest> activity() {
    return contract(
        Kind.ACTIVITY,
        ActivityWorkload.class,
        (workload, _) -> new ActivityContract(workload).checks());
  }

  @TestFactory
  public final Stream<DynamicTest> upgradeCheck() {
    return contract(Kind.UPGRADE_CHECK, Workload.class, (_, _) -> UpgradeCheckContract.checks());
  }

  @TestFactory
  public final Stream<DynamicTest> logArchive() {
    return contract(Kind.LOG_ARCHIVE, Workload.class, (_, _) -> LogArchiveContract.checks());
  }

  @TestFactory
  public final Stream<DynamicTest> recovery() {
    return contract(
        Kind.RECOVERY,
        RecoveryWorkload.class,
        (workload, _) -> new RecoveryContract(workload).checks());
  }

  @TestFactory
  public final Stream<DynamicTest> imports() {
    return contract(
        Kind.IMPORT, ImportWorkload.class, (workload, _) -> new ImportContract(workload).checks());
  }

  @TestFactory
  public final Stream<DynamicTest> standby() {
    return contract(Kind.STANDBY, Workload.class, (_, _) -> StandbyContract.checks());
  }

  final EnginePlugin newPlugin() {
    return subject.plugin();
  }

  private List<String> backupMethods(UnitPlan plan) {
    String usual = ContractBench.profile(idleCapabilities(), plan.mode()).action();
    return Stream.concat(Stream.of(usual), otherBackupMethods().stream()).distinct().toList();
  }

  private <W extends Workload> Stream<DynamicTest> contract(
      Kind kind, Class<W> type, BiFunction<W, UnitPlan, List<CapabilityCheck>> checks) {
    EngineDescriptor engine = newPlugin().descriptor();
    Optional<String> mode =
        UnitPlan.simplestModesFirst(engine).stream().filter(one -> offers(kind, one)).findFirst();
    if (mode.isEmpty()) {
      System.out.printf(
          "The contract of %s doesn't apply: %s doesn't have that capability.%n",
          kind.id(), engine.displayName());
      return Stream.empty();
    }
    W workload = requireWorkload(kind, type);
    return imagesOrSkip(kind).stream()
        .map(image ->
            UnitPlan.of(engine, image, subject.versions().getFirst())
                .withMode(mode.get())
                .withSettings(subject.settings()))
        .map(plan -> adjust(plan, kind))
        .flatMap(plan ->
            checks.apply(workload, plan).stream().map(check -> test(kind, check, plan, workload)));
  }

  private List<String> imagesOrSkip(Kind kind) {
    try {
      return images(kind);
    } catch (TestAbortedException e) {
      System.out.printf("Skipped: the contract of %s.%n", kind.id());
      throw e;
    }
  }

  private boolean offers(Kind kind, String mode) {
    PluginCapabilities capabilities = idleCapabilities();
    if (capabilities.kindsIn(mode).contains(kind)) {
      return true;
    }
    // Before SPI 0.1.5, only the lifecycle shows that a plugin has the activity.
    try (EngineLifecycle lifecycle = capabilities.plugin().lifecycle(capabilities.context())) {
      return kind == Kind.ACTIVITY && lifecycle.activity().isPresent();
    }
  }

  private PluginCapabilities idleCapabilities() {
    return new PluginCapabilities(newPlugin(), new IdleAgent(_ -> Optional.empty()));
  }

  private <W extends Workload> W requireWorkload(Kind kind, Class<W> type) {
    return workload()
        .filter(type::isInstance)
        .map(type::cast)
        .orElseThrow(() ->
            new AssertionError(
                "The plugin has the capability %s, but supplies no workload for its contract. Let workload() of %s return an implementation of %s."
                    .formatted(kind.id(), getClass().getName(), type.getSimpleName())));
  }

  /**
   * Prints each outcome, because Maven shows neither a dynamic test's name nor why it is skipped.
   */
  private DynamicTest test(Kind kind, CapabilityCheck check, UnitPlan plan, Workload workload) {
    String name = "%s: %s (%s)".formatted(kind.id(), check.name(), plan.image());
    return dynamicTest(
        name,
        () -> {
          Instant start = Instant.now();
          String outcome = "Failed";
          try (var bench = new ContractBench(this, plan, workload)) {
            check.body().run(bench);
            outcome = "Passed";
          } catch (TestAbortedException e) {
            outcome = "Skipped";
            System.out.println(e.getMessage());
            throw e;
          } finally {
            System.out.printf(
                "%s after %d s: %s%n",
                outcome, Duration.between(start, Instant.now()).toSeconds(), name);
          }
        });
  }
}
