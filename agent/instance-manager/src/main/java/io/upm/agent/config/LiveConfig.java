package io.upm.agent.config;

import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.state.DurableFile;
import io.upm.spi.PluginException;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Applies the dynamic parameters of a configuration to the running engine.
 *
 * <p>Before each change, it records all configurations whose values the engine may have. After a
 * crash in between, the next agent therefore knows what to change or revert. Not thread-safe.
 */
public final class LiveConfig {
  private final Path directory;
  private final Path digestsFile;

  /**
   * Changes that take effect at the engine's next start.
   *
   * @param restart whether there are any
   * @param parameters their names, if the plugin can report them
   */
  public record Pending(boolean restart, List<String> parameters) {
    public static final Pending NOTHING = new Pending(false, List.of());

    public Pending {
      parameters = List.copyOf(parameters);
    }
  }

  /**
   * @param directory where configurations are stored
   * @param digestsFile a file in the run directory, which ends with the container, like the engine
   */
  public LiveConfig(Path directory, Path digestsFile) {
    this.directory = directory;
    this.digestsFile = digestsFile;
  }

  /** Returns the digests of the configurations whose values a running engine may have. */
  public Set<String> digests(EngineRun run) throws IOException {
    if (Files.exists(digestsFile)) {
      List<String> lines = Files.readAllLines(digestsFile);
      if (lines.size() > 1 && lines.getFirst().equals(run.process().toString())) {
        return new LinkedHashSet<>(lines.subList(1, lines.size()));
      }
    }
    return Set.of(run.start().configDigest());
  }

  /**
   * Returns whether a running engine was started with a configuration, or has had it applied since.
   */
  public boolean runsWith(EngineRun run, String digest) throws IOException {
    return run.start().configDigest().equals(digest) || digests(run).equals(Set.of(digest));
  }

  /**
   * Applies a staged configuration to the engine, unless it has those values already.
   *
   * @throws PluginException of kind USER if the engine refuses them and keeps its previous values
   */
  public void applyToEngine(ActivePlugin plugin, Instance instance, EngineRun run, String digest)
      throws IOException {
    Set<String> before = digests(run);
    if (before.equals(Set.of(digest))) {
      return;
    }
    var candidates = new LinkedHashSet<>(before);
    candidates.add(digest);
    write(run, candidates);
    try {
      callPlugin(
          plugin,
          "apply parameters",
          live -> {
            apply(live, instance, before, digest);
            return true;
          });
    } catch (PluginException e) {
      if (e.kind() == PluginException.Kind.USER) {
        write(run, before);
      }
      throw e;
    }
    write(run, Set.of(digest));
  }

  private void apply(LiveParameters live, Instance instance, Set<String> before, String digest) {
    var changes = new LinkedHashMap<String, ParameterChange>();
    for (String one : before) {
      live.changes(instance, path(one), path(digest)).stream()
          .filter(change -> change.impact() == Impact.DYNAMIC)
          .forEach(change -> changes.put(change.name(), change));
    }
    if (!changes.isEmpty()) {
      live.apply(instance, List.copyOf(changes.values()));
    }
  }

  /** Returns the changes of a configuration that need a restart. */
  public Pending pending(ActivePlugin plugin, Instance instance, EngineRun run, String digest) {
    String started = run.start().configDigest();
    if (started.equals(digest)) {
      return Pending.NOTHING;
    }
    if (!Files.isDirectory(path(started))) {
      return new Pending(true, List.of());
    }
    return callPlugin(
            plugin,
            "compare configurations",
            live ->
                live.changes(instance, path(started), path(digest)).stream()
                    .filter(change -> change.impact() != Impact.DYNAMIC)
                    .map(ParameterChange::name)
                    .toList())
        .map(names -> new Pending(!names.isEmpty(), names))
        .orElse(new Pending(true, List.of()));
  }

  /** Describes the engine's settings that differ from a configuration, one message each. */
  public List<String> drift(ActivePlugin plugin, Instance instance, String digest) {
    return callPlugin(plugin, "check for drift", live -> live.drift(instance, path(digest)))
        .orElse(List.of());
  }

  private static <T> Optional<T> callPlugin(
      ActivePlugin plugin, String description, Function<LiveParameters, T> call) {
    return plugin.lifecycle().call(description, lifecycle -> lifecycle.live().map(call));
  }

  private void write(EngineRun run, Set<String> digests) throws IOException {
    var lines = new ArrayList<String>();
    lines.add(run.process().toString());
    lines.addAll(digests);
    DurableFile.write(digestsFile, String.join("\n", lines) + "\n");
  }

  private Path path(String digest) {
    return directory.resolve(digest);
  }
}
