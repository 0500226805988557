package io.upm.testkit.capability;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.store.ObjectStore;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.TestUnit;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The contract of backups: a restore is exact, and a failed one destroys nothing. */
final class BackupContract {
  private static final Set<String> DOWNLOADS = Set.of("get", "getFile", "unpack");
  private static final Map<String, String> OVERWRITE = Map.of(ActionDescriptor.OVERWRITE, "true");

  private BackupContract() {}

  /**
   * @param methods the actions that take a full backup, first that of {@code spec.backup}
   */
  static List<CapabilityCheck> checks(List<String> methods) {
    var checks = new ArrayList<CapabilityCheck>();
    for (String method : methods) {
      checks.add(
          new CapabilityCheck(
              "a restore of %s has every acknowledged record and no later one".formatted(method),
              bench -> restoresExactly(bench, method)));
      checks.add(
          new CapabilityCheck(
              "a failed restore of %s keeps the old data".formatted(method),
              bench -> failedRestoreKeepsData(bench, method)));
    }
    checks.add(
        new CapabilityCheck(
            "discarding twice succeeds, and spares other backups",
            bench -> discardsTwice(bench, methods.getFirst())));
    return checks;
  }

  private static void restoresExactly(ContractBench bench, String method) throws Exception {
    TestUnit source = bench.runningUnit("source");
    List<Integer> before = bench.write(source);
    Map<String, String> backup = bench.backUp(source, method);
    List<Integer> after = bench.write(source);
    bench.assertRecords("The server that was backed up", source, ContractBench.both(before, after));
    source.stop();

    TestUnit copy = bench.unitWithOtherPasswords("copy");
    bench.restore(copy, ContractBench.locationOf(backup), Map.of());
    bench.assertRecords("The restored server", copy, before);
    runDataChecks(bench, copy, method, backup);

    List<Integer> all = ContractBench.both(before, bench.write(copy));
    copy.stop();
    copy.start();
    bench.assertRecords("The restored server, after a restart,", copy, all);
  }

  /** Runs what a test restore runs, which must accept intact data. */
  private static void runDataChecks(
      ContractBench bench, TestUnit copy, String method, Map<String, String> backup) {
    for (AgentAction<?> action : copy.capabilities().actions()) {
      if (action.check().filter(check -> check.backups().contains(method)).isPresent()) {
        String name = action.descriptor().name();
        var parameters = new HashMap<>(backup);
        parameters.keySet().retainAll(copy.parametersOf(name));
        bench.call(copy, name, parameters);
      }
    }
  }

  private static void failedRestoreKeepsData(ContractBench bench, String method) throws Exception {
    TestUnit unit = bench.runningUnit("source");
    List<Integer> before = bench.write(unit);
    String location = ContractBench.locationOf(bench.backUp(unit, method));
    List<Integer> all = ContractBench.both(before, bench.write(unit));
    String restore = ContractBench.restoreAction(unit);
    var parameters = new HashMap<>(Map.of(BackupDescriptor.SOURCE, location));

    assertFails("that wasn't allowed to overwrite", () -> bench.call(unit, restore, parameters));
    assertKept(bench, unit, all, "refused");
    assumeTrue(
        unit.parametersOf(restore).contains(ActionDescriptor.OVERWRITE),
        "The action %s refuses a volume with data. It has no parameter overwrite, so no damaged or interrupted restore was tried there."
            .formatted(restore));
    parameters.putAll(OVERWRITE);

    Path largest =
        Collections.max(
            bench.bucket().files(location),
            Comparator.comparingLong(file -> file.toFile().length()));
    byte[] intact = Files.readAllBytes(largest);
    replace(largest, withDamage(intact));
    assertFails("of a damaged backup", () -> bench.call(unit, restore, parameters));
    assertKept(bench, unit, all, "damaged");
    replace(largest, intact);

    assertFails(
        "whose download was interrupted",
        () -> bench.call(unit, restore, parameters, BackupContract::interruptingDownloads));
    assertKept(bench, unit, all, "interrupted");

    bench.restore(unit, location, OVERWRITE);
    bench.assertRecords("The server that was restored in place", unit, before);
  }

  private static void assertFails(String which, Runnable restore) {
    assertThat(catchThrowableOfType(PluginException.class, restore::run))
        .withFailMessage("A restore %s has succeeded.", which)
        .isNotNull();
  }

  private static void assertKept(
      ContractBench bench, TestUnit unit, List<Integer> records, String kind) {
    DataSafety.verify(
        "the %s restore keeps the old data".formatted(kind),
        () -> {
          assertThat(unit.isInitialized()).as("the volume is initialized").isTrue();
          unit.start();
          bench.assertRecords("After the %s restore, the server".formatted(kind), unit, records);
        });
  }

  private static byte[] withDamage(byte[] intact) {
    byte[] damaged = intact.clone();
    damaged[damaged.length / 2] ^= 0x55;
    return damaged;
  }

  /** Without root, the file belongs to the engine's user, and only its folder is writable. */
  private static void replace(Path file, byte[] content) throws IOException {
    Files.delete(file);
    Files.write(file, content);
  }

  /** Returns a store that fails at the end of each download, when most has been written. */
  private static ObjectStore interruptingDownloads(ObjectStore store) {
    return (ObjectStore)
        Proxy.newProxyInstance(
            ObjectStore.class.getClassLoader(),
            new Class<?>[] {ObjectStore.class},
            (_, method, arguments) -> {
              Object result;
              try {
                result = method.invoke(store, arguments);
              } catch (InvocationTargetException e) {
                throw requireNonNull(e.getCause());
              }
              if (DOWNLOADS.contains(method.getName())) {
                throw PluginException.retryable("The download was interrupted.", null);
              }
              return result instanceof ObjectStore derived
                  ? interruptingDownloads(derived)
                  : result;
            });
  }

  private static void discardsTwice(ContractBench bench, String method) throws Exception {
    TestUnit unit = bench.runningUnit("source");
    List<Integer> inFirst = bench.write(unit);
    String first = ContractBench.locationOf(bench.backUp(unit, method));
    // A backup's location may have its time in whole seconds.
    ContractBench.passWholeSecond();
    List<Integer> inLater = ContractBench.both(inFirst, bench.write(unit));
    Map<String, String> later = bench.backUp(unit, method);
    // The host never discards the base of an incremental backup first.
    boolean isIncremental = later.containsKey(BackupDescriptor.BASE);
    String discarded = isIncremental ? ContractBench.locationOf(later) : first;
    String kept = isIncremental ? first : ContractBench.locationOf(later);
    assertThat(discarded).as("the location of another backup").isNotEqualTo(kept);
    assertThat(bench.bucket().files(discarded)).as("the objects of %s", discarded).isNotEmpty();

    String discard = unit.findAction(method).flatMap(AgentAction::backup).orElseThrow().discard();
    Map<String, String> parameters = Map.of(BackupDescriptor.SOURCE, discarded);
    bench.call(unit, discard, parameters);
    assertThat(bench.bucket().files(discarded)).as("the objects of a discarded backup").isEmpty();
    assertThatCode(() -> bench.call(unit, discard, parameters))
        .as("discarding a backup that no longer exists")
        .doesNotThrowAnyException();
    unit.stop();

    TestUnit copy = bench.unitWithOtherPasswords("copy");
    DataSafety.verify(
        "the other backup can still be restored", () -> bench.restore(copy, kept, Map.of()));
    bench.assertRecords("The other backup", copy, isIncremental ? inFirst : inLater);
  }
}
