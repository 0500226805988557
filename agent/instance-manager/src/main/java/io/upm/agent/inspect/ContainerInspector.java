package io.upm.agent.inspect;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.protocol.v1.MissingProgram;
import io.upm.host.capability.PluginCapabilities;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ImageRequirement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports this container's missing programs, last OOM kill and data version. Not thread-safe. */
public final class ContainerInspector {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerInspector.class);

  /** The image never changes, but a mounted volume may supply a file later. */
  private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(30);

  private final AgentContext context;
  private final OomKills oomKills;
  private Optional<EngineTarget.Key> checked = Optional.empty();
  private long checkedNanos;
  private List<MissingProgram> missing = List.of();

  /**
   * @param run the directory that the launcher empties when the container starts
   */
  public ContainerInspector(AgentContext context, Path run) {
    this.context = context;
    this.oomKills =
        new OomKills(Path.of("/sys/fs/cgroup"), run.resolve("oom-kills"), context.clock());
    // Take the first count before the engine starts.
    oomKills.poll();
  }

  /** Returns the current findings. Without a target, the missing programs stay as they were. */
  public ContainerReport inspect(Optional<EngineTarget> target) {
    target.filter(this::isCheckDue).ifPresent(this::checkImage);
    return ContainerReport.newBuilder()
        .addAllMissingPrograms(missing)
        .setLastOomKillMillis(oomKills.poll())
        .setDataVersion(target.flatMap(ContainerInspector::dataVersion).orElse(""))
        .build();
  }

  private static Optional<String> dataVersion(EngineTarget target) {
    try {
      return target
          .plugin()
          .lifecycle()
          .call(
              "dataVersion",
              lifecycle -> lifecycle.dataVersion(target.instance()).map(EngineVersion::toString));
    } catch (PluginException | PluginFault | PluginDrainedException e) {
      LOG.debug("the plugin failed to read the version of the data: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private boolean isCheckDue(EngineTarget target) {
    return !checked.equals(Optional.of(target.key()))
        || System.nanoTime() - checkedNanos > RECHECK_INTERVAL.toNanos();
  }

  private void checkImage(EngineTarget target) {
    checked = Optional.of(target.key());
    checkedNanos = System.nanoTime();
    try {
      missing =
          ImageContents.ofThisContainer().findMissing(target.plugin(), target.instance()).stream()
              .map(requirement -> toReport(requirement, target.plugin()))
              .toList();
    } catch (PluginException | PluginFault | PluginDrainedException e) {
      LOG.warn("the plugin failed to list what it needs in the image: {}", e.getMessage());
    }
  }

  private MissingProgram toReport(ImageRequirement requirement, ActivePlugin plugin) {
    boolean neededByEngine = requirement.feature().isEmpty() && requirement.actions().isEmpty();
    return MissingProgram.newBuilder()
        .setDescription(ImageContents.describe(requirement))
        .setFeature(neededByEngine ? "the engine" : requirement.feature())
        .addAllActions(requirement.actions())
        .setBlocksRestore(includesRestore(requirement.actions(), plugin))
        .setAdvice(ImageContents.advice(requirement))
        .build();
  }

  private boolean includesRestore(List<String> actions, ActivePlugin plugin) {
    return plugin
        .plugin()
        .call(
            "actions",
            loaded ->
                new PluginCapabilities(loaded, context)
                    .actions().stream()
                        .anyMatch(
                            one -> one.restores() && actions.contains(one.descriptor().name())));
  }
}
