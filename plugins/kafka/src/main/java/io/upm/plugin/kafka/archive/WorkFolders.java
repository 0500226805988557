package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.engine.NodeVolumes;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;

/**
 * A temporary folder on each of a broker's volumes, for hard links and small files. It is deleted
 * on close or, after a crash, by the next use or the broker's next start.
 */
public final class WorkFolders implements AutoCloseable {
  private static final String PARENT = "work";

  private final NodeVolumes volumes;
  private final String purpose;

  /** Only one with this purpose may be in use at a time. */
  public WorkFolders(Instance instance, String purpose) {
    this.volumes = new NodeVolumes(instance);
    this.purpose = purpose;
    close();
  }

  static void deleteAll(Instance instance) {
    new WorkFolders(instance, "").close();
  }

  /** Returns the folder on the data volume. */
  public Path scratch() {
    return create(volumes.home());
  }

  /** Returns the folder on the volume of a log. */
  public Path beside(LocalLog log) {
    return create(log.directory().resolve("../..").normalize());
  }

  private Path create(Path home) {
    Path folder = home.resolve(PARENT).resolve(purpose);
    FileWork.run("A volume can't be written to", () -> OwnerOnly.directory(folder));
    return folder;
  }

  @Override
  public void close() {
    for (Path logDir : volumes.logDirs().values()) {
      FileWork.run(
          "Temporary files can't be deleted",
          () -> Directories.delete(logDir.resolveSibling(PARENT).resolve(purpose)));
    }
  }
}
