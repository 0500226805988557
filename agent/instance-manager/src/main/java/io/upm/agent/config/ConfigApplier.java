package io.upm.agent.config;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.state.DurableFile;
import io.upm.host.document.InstanceDocument;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a configuration, validates it with the engine, and activates it. A refused configuration
 * changes nothing, so the last good one stays active.
 */
public final class ConfigApplier {
  /** Begins a refusal that quotes the engine's output, and so has no remedy of its own. */
  public static final String ENGINE_REFUSES = "the engine refuses the configuration: ";

  private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(2);
  private static final int REPORTED_LINES = 5;

  /**
   * Exit codes after SIGKILL and SIGTERM, for example from the OOM killer or a timeout. They say
   * nothing about the configuration.
   */
  private static final Set<Integer> KILLED = Set.of(128 + 9, 128 + 15);

  private final ConfigFiles files;
  private final Path versionFile;
  private final ProcessRunner processes;

  /** What applying a staged configuration needs from the engine and its data. */
  public interface EngineView {
    /** Returns whether the engine is running with exactly this configuration. */
    boolean runsWith(String digest) throws IOException;

    /**
     * @throws PluginException of kind USER if the configuration is incompatible with the existing
     *     data
     */
    void checkAgainstData(String digest) throws IOException;

    /** Returns whether the engine's own configuration check must run too. */
    boolean needsEngineCheck(String digest);

    /**
     * Applies the configuration to the running engine, before it is activated.
     *
     * @throws PluginException if that fails; the configuration must not be activated then
     */
    void applyLive(String digest) throws IOException;
  }

  /**
   * @param directory where configurations are stored
   * @param link the path at which the engine reads the active configuration
   * @param versionFile records the engine version that has accepted it
   */
  public ConfigApplier(Path directory, Path link, Path versionFile, ProcessRunner processes) {
    this.versionFile = versionFile;
    this.files = new ConfigFiles(directory, link);
    this.processes = processes;
  }

  /** Returns the digest of the active configuration, if there is one. */
  public Optional<String> activeDigest() throws IOException {
    return files.activeDigest();
  }

  /**
   * Renders, validates and activates the instance's configuration.
   *
   * @param engineView the engine and data that it is for
   * @return its digest
   * @throws PluginException if it is refused
   */
  public String apply(
      ActivePlugin plugin, InstanceDocument document, Instance instance, EngineView engineView)
      throws IOException {
    List<ConfigFile> rendered = render(plugin, document, instance, engineView);
    String digest = ConfigFiles.digest(rendered);
    Path staged = files.stage(digest, rendered);
    engineView.checkAgainstData(digest);
    if (engineView.needsEngineCheck(digest)) {
      validateWithEngine(plugin, instance, staged);
    }
    engineView.applyLive(digest);
    activate(digest);
    return digest;
  }

  /** Renders a document's configuration without storing it. */
  public static List<ConfigFile> render(
      ActivePlugin plugin, InstanceDocument document, Instance instance) {
    return render(plugin, checkedInput(plugin, document.parameters(), instance));
  }

  /** Whether this engine version has accepted the active configuration. */
  public boolean isAcceptedBy(EngineVersion version) throws IOException {
    return Files.exists(versionFile)
        && Files.readString(versionFile).strip().equals(version.toString());
  }

  /** Records that this engine version has accepted the active configuration, or runs with it. */
  public void recordAcceptance(EngineVersion version) throws IOException {
    if (!isAcceptedBy(version)) {
      DurableFile.write(versionFile, version + "\n");
    }
  }

  /** Activates a stored configuration. */
  public void activate(String digest) throws IOException {
    if (files.activeDigest().filter(digest::equals).isEmpty()) {
      files.activate(digest);
    }
  }

  /** Deletes the configurations that are neither active nor used by the running engine. */
  public void deleteUnused(Set<String> running) throws IOException {
    files.keepOnly(
        Stream.concat(files.activeDigest().stream(), running.stream()).collect(Collectors.toSet()));
  }

  /**
   * If the parameters are unchanged, a running engine keeps the values that an older version
   * derived from them.
   */
  private static List<ConfigFile> render(
      ActivePlugin plugin, InstanceDocument document, Instance instance, EngineView engineView)
      throws IOException {
    Map<String, String> given = document.parameters();
    ConfigInput normalized = checkedInput(plugin, given, instance);
    for (var values : read(plugin, instance, all -> LegacyParameterValues.of(all, given))) {
      var legacy = new ConfigInput(instance, values);
      if (problems(plugin, legacy).isEmpty()) {
        List<ConfigFile> rendered = render(plugin, legacy);
        if (engineView.runsWith(ConfigFiles.digest(rendered))) {
          return rendered;
        }
      }
    }
    return render(plugin, normalized);
  }

  private static ConfigInput checkedInput(
      ActivePlugin plugin, Map<String, String> given, Instance instance) {
    var normalized = new ConfigInput(instance, read(plugin, instance, all -> all.normalize(given)));
    List<Problem> problems = problems(plugin, normalized);
    if (!problems.isEmpty()) {
      throw PluginException.user(
          problems.stream().map(Problem::sentence).collect(Collectors.joining("; ")));
    }
    return normalized;
  }

  private static <T> T read(
      ActivePlugin plugin, Instance instance, Function<ParameterCatalog, T> reading) {
    return plugin
        .plugin()
        .call("read parameters", engine -> reading.apply(engine.parameters(instance.version())));
  }

  private static List<Problem> problems(ActivePlugin plugin, ConfigInput input) {
    return plugin
        .plugin()
        .call(
            "check configuration",
            engine -> {
              var version = input.instance().version();
              var found =
                  new ArrayList<>(
                      engine
                          .parameters(version)
                          .check(
                              input.parameters(),
                              name -> engine.insteadOfParameter(name, version)));
              if (found.isEmpty()) {
                found.addAll(engine.config().check(input));
              }
              return found;
            });
  }

  private static List<ConfigFile> render(ActivePlugin plugin, ConfigInput input) {
    return plugin
        .plugin()
        .call("render configuration", engine -> List.copyOf(engine.config().render(input)));
  }

  private void validateWithEngine(ActivePlugin plugin, Instance instance, Path staged) {
    Optional<ProcessSpec> program =
        plugin
            .lifecycle()
            .call("name configuration check", engine -> engine.checkConfig(instance, staged));
    if (program.isEmpty()) {
      return;
    }
    var result = processes.run(program.get(), new byte[0], CHECK_TIMEOUT);
    if (KILLED.contains(result.exitCode())) {
      throw PluginException.retryable(
          "the engine's configuration check was killed (exit code %d)".formatted(result.exitCode()),
          null);
    }
    if (!result.succeeded()) {
      List<String> lines = result.output().strip().lines().toList();
      String lastLines =
          lines.stream()
              .skip(Math.max(0, lines.size() - REPORTED_LINES))
              .collect(Collectors.joining(" | "));
      throw PluginException.user(ENGINE_REFUSES + lastLines);
    }
  }
}
