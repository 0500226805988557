package io.upm.agent.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;

/** Saves how far each log file has been copied, for the next agent. Not thread-safe. */
final class Checkpoints {
  private final Path directory;
  private final Map<Path, String> saved = new HashMap<>();

  Checkpoints(Path directory) {
    this.directory = directory;
  }

  /** Returns an empty string if the log has no checkpoint. */
  String read(Path log) {
    try {
      return Files.exists(fileOf(log)) ? Files.readString(fileOf(log)) : "";
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns whether the checkpoint differs from the previous one. */
  boolean save(Path log, String checkpoint) throws IOException {
    if (checkpoint.equals(saved.put(log, checkpoint))) {
      return false;
    }
    Files.createDirectories(directory);
    Path whole = fileOf(log);
    Path fresh = Files.writeString(whole.resolveSibling(whole.getFileName() + ".new"), checkpoint);
    Files.move(fresh, whole, StandardCopyOption.ATOMIC_MOVE);
    return true;
  }

  private Path fileOf(Path log) {
    return directory.resolve(log.toString().replace('/', '_'));
  }
}
