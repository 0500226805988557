package io.upm.testkit;

import io.upm.host.archive.SigningKey;
import io.upm.host.archive.TckReport;
import io.upm.host.archive.TckReport.Capability;
import io.upm.host.archive.TckReport.Content;
import io.upm.host.capability.PluginCapabilities;
import io.upm.spi.EnginePlugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.opentest4j.TestAbortedException;

/**
 * Records the results of the TCK in a report for the plugin's zip. A capability is proven if its
 * tests ran and all passed, and so did the tests of the plugin as a whole.
 */
final class TckRecorder implements InvocationInterceptor, BeforeAllCallback, AfterAllCallback {
  private static final Namespace NAMESPACE = Namespace.create(TckRecorder.class);

  /** The capabilities that each contract's tests cover. */
  private static final Map<Class<?>, Set<Capability>> CAPABILITIES_BY_CONTRACT =
      Map.of(
          DescriptorContract.class, EnumSet.allOf(Capability.class),
          StateContract.class, EnumSet.allOf(Capability.class),
          ConfigContract.class, EnumSet.of(Capability.CONFIG),
          LifecycleContract.class, EnumSet.of(Capability.LIFECYCLE),
          MetricsContract.class, EnumSet.of(Capability.LIFECYCLE),
          LiveContract.class, EnumSet.of(Capability.LIFECYCLE),
          ActionContract.class, EnumSet.of(Capability.ACTIONS),
          TopologyContract.class, EnumSet.of(Capability.TOPOLOGY));

  /** The results of one TCK run. */
  private record Results(
      Map<Class<?>, AtomicInteger> passed,
      Set<Class<?>> failed,
      AtomicReference<PluginUnderTest> subject) {}

  @Override
  public void beforeAll(ExtensionContext context) {
    context
        .getStore(NAMESPACE)
        .put(
            Results.class,
            new Results(
                new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet(), new AtomicReference<>()));
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    recordSubject(method, context);
    record(invocation, context);
  }

  @Override
  public <T> T interceptTestFactoryMethod(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    recordSubject(method, context);
    // Only the factory's dynamic tests count as passed, but the factory itself can fail.
    return recordFailure(invocation, results(context), contract(context));
  }

  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
      throws Throwable {
    record(invocation, context);
  }

  private static void recordSubject(
      ReflectiveInvocationContext<Method> method, ExtensionContext context) {
    if (method.getTarget().orElse(null) instanceof PluginUnderTest subject) {
      results(context).subject.set(subject);
    }
  }

  private static void record(Invocation<Void> invocation, ExtensionContext context)
      throws Throwable {
    Results results = results(context);
    Class<?> contract = contract(context);
    recordFailure(invocation, results, contract);
    results.passed.computeIfAbsent(contract, one -> new AtomicInteger()).incrementAndGet();
  }

  private static <T> T recordFailure(Invocation<T> invocation, Results results, Class<?> contract)
      throws Throwable {
    try {
      return invocation.proceed();
    } catch (TestAbortedException e) {
      throw e;
    } catch (Throwable e) {
      results.failed.add(contract);
      throw e;
    }
  }

  /** Returns the interface that declares the test, or the factory of a dynamic test. */
  private static Class<?> contract(ExtensionContext context) {
    Optional<ExtensionContext> current = Optional.of(context);
    while (current.isPresent() && current.get().getTestMethod().isEmpty()) {
      current = current.get().getParent();
    }
    return current.orElseThrow().getRequiredTestMethod().getDeclaringClass();
  }

  private static Results results(ExtensionContext context) {
    return Objects.requireNonNull(context.getStore(NAMESPACE).get(Results.class, Results.class));
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    String file = System.getProperty(EnginePluginContract.REPORT, "");
    PluginUnderTest subject = results(context).subject.get();
    // If the zip is being tested, it is too late to put a report into it.
    if (!file.isEmpty()
        && System.getProperty(PackageContract.ZIP, "").isEmpty()
        && subject != null) {
      Path report = Path.of(file);
      Files.createDirectories(Objects.requireNonNull(report.toAbsolutePath().getParent()));
      Files.write(report, report(subject.plugin(), results(context)).json());
      sign(report);
    }
  }

  /** Signs the report, or deletes the signature of an earlier run if there is no key. */
  private static void sign(Path report) throws IOException {
    Path signature = report.resolveSibling(report.getFileName() + ".sig");
    String key = System.getProperty(EnginePluginContract.KEY, "");
    if (key.isEmpty()) {
      Files.deleteIfExists(signature);
    } else {
      Files.writeString(signature, SigningKey.read(Path.of(key)).sign(report));
    }
  }

  private static TckReport report(EnginePlugin plugin, Results results) throws IOException {
    var passed = new EnumMap<Capability, Integer>(Capability.class);
    for (Capability capability : Capability.values()) {
      int tests = countPassedTests(capability, results);
      if (tests > 0 && hasCapability(plugin, capability)) {
        passed.put(capability, tests);
      }
    }
    return new TckReport(
        plugin.descriptor().engine(), EnginePlugin.SPI_VERSION, digest(plugin.getClass()), passed);
  }

  /** Returns how many tests prove the capability, or 0 if a related test failed or none ran. */
  private static int countPassedTests(Capability capability, Results results) {
    int own = 0;
    for (Map.Entry<Class<?>, Set<Capability>> entry : CAPABILITIES_BY_CONTRACT.entrySet()) {
      if (entry.getValue().contains(capability)) {
        int passed = results.passed.getOrDefault(entry.getKey(), new AtomicInteger()).get();
        if (results.failed.contains(entry.getKey()) || passed == 0) {
          return 0;
        }
        own += entry.getValue().size() == 1 ? passed : 0;
      }
    }
    return own;
  }

  /** A capability that the plugin doesn't have can't be proven. */
  private static boolean hasCapability(EnginePlugin plugin, Capability capability) {
    return switch (capability) {
      case CONFIG, LIFECYCLE -> true;
      case ACTIONS -> !new PluginCapabilities(plugin, Samples.agentContext()).actions().isEmpty();
      case TOPOLOGY -> !plugin.topologies(Samples.runtimeContext()).isEmpty();
    };
  }

  /** Returns the digest of the plugin's class folder, which becomes {@code classes/} in the zip. */
  private static String digest(Class<?> plugin) throws IOException {
    Path root;
    try {
      root = Path.of(plugin.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("the location of " + plugin + " is invalid", e);
    }
    var files = new TreeMap<String, Content>();
    try (var all = Files.walk(root)) {
      all.filter(Files::isRegularFile)
          .forEach(file ->
              files.put(
                  root.relativize(file).toString().replace('\\', '/'),
                  () -> Files.readAllBytes(file)));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return TckReport.digest(files);
  }
}
