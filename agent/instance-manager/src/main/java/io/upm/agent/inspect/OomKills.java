package io.upm.agent.inspect;

import io.upm.agent.state.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when the kernel kills a process of this container for lack of memory, by polling the
 * cgroup's counter. The engine's exit code isn't enough, because the victim may be a child of the
 * engine, or the agent. If the whole container dies, as it usually does with cgroup v2, the Pod's
 * status reports the kill instead. Not thread-safe.
 */
final class OomKills {
  private static final Logger LOG = LoggerFactory.getLogger(OomKills.class);

  /** The files with the counter in cgroup v2 and v1. */
  private static final List<String> COUNTER_FILES =
      List.of("memory.events", "memory/memory.oom_control");

  private static final Pattern COUNTER = Pattern.compile("(?m)^oom_kill (\\d{1,18})$");
  private static final Pattern STATE = Pattern.compile("(\\d{1,18}) (\\d{1,18})");
  private static final long UNKNOWN = -1;

  private final Optional<Path> counterFile;
  private final Path stateFile;
  private final InstantSource clock;
  private long count = UNKNOWN;
  private long lastKillMillis;

  /**
   * @param cgroup where the container's cgroup is mounted
   * @param stateFile passes the count on to the next agent; it must not outlive the container
   */
  OomKills(Path cgroup, Path stateFile, InstantSource clock) {
    this.counterFile =
        COUNTER_FILES.stream().map(cgroup::resolve).filter(Files::isReadable).findFirst();
    this.stateFile = stateFile;
    this.clock = clock;
    Matcher state = STATE.matcher(readOrEmpty(stateFile));
    if (state.matches()) {
      count = Long.parseLong(state.group(1));
      lastKillMillis = Long.parseLong(state.group(2));
    }
  }

  /**
   * Returns when the last kill was noticed, in milliseconds since the epoch, or 0. Kills before the
   * container's first poll are ignored, because they may be months old.
   */
  long poll() {
    Matcher counter = COUNTER.matcher(counterFile.map(OomKills::readOrEmpty).orElse(""));
    long current = counter.find() ? Long.parseLong(counter.group(1)) : count;
    if (current > count) {
      if (count != UNKNOWN) {
        LOG.warn("the kernel killed a process of this container for lack of memory");
        lastKillMillis = clock.millis();
      }
      count = current;
      saveState();
    }
    return lastKillMillis;
  }

  private void saveState() {
    try {
      DurableFile.write(stateFile, count + " " + lastKillMillis);
    } catch (IOException e) {
      LOG.warn("cannot record the number of OOM kills", e);
    }
  }

  private static String readOrEmpty(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return "";
    }
  }
}
