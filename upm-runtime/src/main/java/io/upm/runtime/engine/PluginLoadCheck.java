package io.upm.runtime.engine;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.TckReport.Capability;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.plugin.Containment;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginCall;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginLoadException;
import io.upm.runtime.definition.CrdCompatibility;
import io.upm.runtime.definition.CrdParser;
import io.upm.spi.EnginePlugin;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Loads a build into a separate host, makes the calls that every plugin must support, and unloads
 * it. Active plugins are never affected.
 */
public final class PluginLoadCheck {
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private final Path work;

  /**
   * @param work where archives are unpacked; used only by this object
   */
  public PluginLoadCheck(Path work) {
    this.work = work;
  }

  /**
   * What a build declares.
   *
   * @param requires the SPI versions that it supports
   * @param definitions its CRDs
   * @param capabilities its capabilities
   */
  public record Result(
      String engine,
      List<EngineSeries> series,
      String requires,
      List<JsonNode> definitions,
      Set<Capability> capabilities) {
    public Result {
      series = List.copyOf(series);
      definitions = List.copyOf(definitions);
      capabilities = Set.copyOf(capabilities);
    }
  }

  /** Thrown for a build that must not become active. The message is one sentence that says why. */
  public static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean incompatible;

    Failure(String message, boolean incompatible) {
      super(message);
      this.incompatible = incompatible;
    }

    /** Returns whether the build needs another SPI version, rather than being broken. */
    public boolean incompatible() {
      return incompatible;
    }
  }

  /** Checks a build. Checks run one at a time. */
  public synchronized Result run(PluginArchive archive) throws Failure, InterruptedException {
    try (var host =
        new PluginHost(work, EnginePlugin.SPI_VERSION, Optional.of(Containment.SHARED))) {
      LoadedPlugin plugin = host.load(archive);
      try {
        return inspect(plugin, archive);
      } finally {
        if (plugin.drain(DRAIN_TIMEOUT)) {
          plugin.unload();
          host.prune();
        }
      }
    } catch (PluginLoadException e) {
      throw new Failure(String.valueOf(e.getMessage()), e.isIncompatible());
    }
  }

  private static Result inspect(LoadedPlugin plugin, PluginArchive archive) throws Failure {
    EngineDescriptor descriptor = plugin.descriptor();
    for (EngineSeries series : descriptor.series()) {
      callOrFail(
          plugin,
          "parameters",
          "the parameters of %s %s".formatted(descriptor.engine(), series.since()),
          one -> Objects.requireNonNull(one.parameters(series.since()), "it returned null"));
    }
    callOrFail(
        plugin,
        "config",
        "its configuration renderer",
        one -> Objects.requireNonNull(one.config(), "it returned null"));
    List<JsonNode> definitions = definitions(plugin, archive);
    // Copy the names out of the plugin's objects, which are released at unload.
    List<String> kinds =
        callOrFail(
            plugin,
            "topologies",
            "its topologies",
            one ->
                one.topologies(Clock::systemUTC).stream()
                    .map(manager -> manager.descriptor().plural() + "." + Names.GROUP)
                    .toList());
    for (String kind : kinds) {
      if (definitions.stream().noneMatch(one -> CrdCompatibility.name(one).equals(kind))) {
        throw new Failure(
            "plugin %s manages %s but has no CRD for it in crds/".formatted(plugin.key(), kind),
            false);
      }
    }
    return new Result(
        descriptor.engine(),
        descriptor.series(),
        archive.requires(),
        definitions,
        capabilities(plugin, !kinds.isEmpty()));
  }

  private static Set<Capability> capabilities(LoadedPlugin plugin, boolean topologies)
      throws Failure {
    var capabilities = EnumSet.of(Capability.CONFIG, Capability.LIFECYCLE);
    boolean actions =
        callOrFail(
            plugin,
            "actions",
            "its actions",
            one -> !new PluginCapabilities(one, new DetachedAgentContext()).actions().isEmpty());
    if (actions) {
      capabilities.add(Capability.ACTIONS);
    }
    if (topologies) {
      capabilities.add(Capability.TOPOLOGY);
    }
    return capabilities;
  }

  private static <T> T callOrFail(
      LoadedPlugin plugin, String operation, String subject, PluginCall<T> call) throws Failure {
    try {
      return plugin.call(operation, call);
    } catch (PluginFault | PluginException | PluginDrainedException e) {
      throw new Failure(
          "plugin %s fails when it is asked for %s: %s"
              .formatted(plugin.key(), subject, e.getMessage()),
          false);
    }
  }

  private static List<JsonNode> definitions(LoadedPlugin plugin, PluginArchive archive)
      throws Failure {
    var definitions = new ArrayList<JsonNode>();
    for (String yaml : archive.crds()) {
      try {
        definitions.add(CrdParser.tree(CrdParser.read(yaml)));
      } catch (IllegalArgumentException e) {
        throw new Failure(
            "plugin %s contains an invalid file in crds/: %s"
                .formatted(plugin.key(), e.getMessage()),
            false);
      }
    }
    return definitions;
  }
}
