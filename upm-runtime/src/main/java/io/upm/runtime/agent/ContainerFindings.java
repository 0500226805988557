package io.upm.runtime.agent;

import io.upm.spi.engine.EngineVersion;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an agent observes about the engine's container.
 *
 * @param missing the programs and files that the plugin needs and the image lacks
 * @param lastOomKill when the kernel last killed one of its processes for lack of memory
 * @param hasUnmaskedOutput whether a process runs that an agent of 0.4.0 has started
 * @param dataVersion the oldest version that can open the data
 */
public record ContainerFindings(
    List<Missing> missing,
    Optional<Instant> lastOomKill,
    Map<String, DiskSpace> volumes,
    boolean hasUnmaskedOutput,
    Optional<EngineVersion> dataVersion) {
  public static final ContainerFindings NONE = new ContainerFindings(List.of(), Optional.empty());

  /** Creates the findings of an agent that doesn't report its volumes. */
  public ContainerFindings(List<Missing> missing, Optional<Instant> lastOomKill) {
    this(missing, lastOomKill, Map.of(), /* hasUnmaskedOutput= */ false, Optional.empty());
  }

  /** The state of a volume's file system, accurate to 2 % of its size. */
  public record DiskSpace(long sizeBytes, long freeBytes) {}

  /**
   * A program or file that the image lacks.
   *
   * @param description such as {@code the program tar}
   * @param feature the feature that needs it now; empty if only actions do
   * @param blocksRestore whether one of the actions restores a backup onto an empty volume
   * @param advice a sentence that says how to get it
   */
  public record Missing(
      String description,
      String feature,
      List<String> actions,
      boolean blocksRestore,
      String advice) {}
}
