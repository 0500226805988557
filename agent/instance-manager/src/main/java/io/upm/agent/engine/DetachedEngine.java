package io.upm.agent.engine;

import io.upm.agent.process.ChildEnvironment;
import io.upm.agent.state.DurableFile;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts, finds and signals the engine through the launcher, which becomes its parent. The engine
 * therefore survives when the agent dies or is replaced. A plugin's companion process is managed in
 * the same way.
 *
 * <p>Files in the run directory: {@code engine.start} is written before a start. {@code engine.pid}
 * is written by the new process before it executes the engine, so no engine exists without it.
 * {@code engine.answered} names the last process that answered a probe. {@code exits/<pid>} is
 * written by the launcher before it releases the process id. {@code engine.redirected} has the
 * number of the last start whose output did not go to the container's log.
 */
public final class DetachedEngine {
  /** The launcher only waits until the program has been executed. */
  private static final long LAUNCH_SECONDS = 30;

  private final Path launcher;
  private final Path pidFile;
  private final Path startFile;
  private final Path answeredFile;
  private final Path redirectedFile;
  private final Path exits;
  private final ProcessBuilder.Redirect output;
  private final InstantSource clock;

  /** Held while the pid file changes, so that a signal reaches the intended process. */
  private final ReentrantLock pidFileLock = new ReentrantLock();

  private volatile @Nullable EngineRun killedRun;

  /**
   * @param name prefix of its files in the run directory
   * @param output gets the standard output and error of the process
   */
  public DetachedEngine(
      Path launcher, Path run, String name, ProcessBuilder.Redirect output, InstantSource clock) {
    this.launcher = launcher;
    this.pidFile = run.resolve(name + ".pid");
    this.startFile = run.resolve(name + ".start");
    this.answeredFile = run.resolve(name + ".answered");
    this.redirectedFile = run.resolve(name + ".redirected");
    this.exits = run.resolve("exits");
    this.output = output;
    this.clock = clock;
  }

  /** Returns the engine that is running in this container, even if another agent started it. */
  public Optional<EngineRun> find() throws IOException {
    return readPidFile()
        .filter(ProcessIdentity::exists)
        .map(process -> new EngineRun(process, lastStart()));
  }

  public boolean exists(EngineRun run) {
    return run.process().exists();
  }

  /** Returns how often the engine has been started in this container. */
  public int starts() {
    return lastStart().number();
  }

  /**
   * Starts the engine.
   *
   * @throws IOException if the program cannot be executed
   */
  public EngineRun start(ProcessSpec spec, String configDigest) throws IOException {
    pidFileLock.lock();
    try {
      return startLocked(spec, configDigest);
    } finally {
      pidFileLock.unlock();
    }
  }

  private EngineRun startLocked(ProcessSpec spec, String configDigest) throws IOException {
    var start = new EngineRun.Start(starts() + 1, clock.millis(), configDigest);
    if (redirectsOutput()) {
      DurableFile.write(redirectedFile, Integer.toString(start.number()));
    }
    DurableFile.write(startFile, start.write());
    Files.deleteIfExists(pidFile);
    var command = command("detach", spec.command());
    var builder = new ProcessBuilder(command).directory(spec.directory().toFile());
    ChildEnvironment.prepare(builder.environment(), spec.environment());
    launch(builder.redirectOutput(output));
    return readPidFile()
        .map(process -> new EngineRun(process, start))
        .orElseThrow(() -> new IOException("the launcher wrote no pid file for the engine"));
  }

  /**
   * Whether the running process writes directly to the container's log although it should not,
   * because an agent of 0.4.0 has started it. May be called from any thread.
   */
  public boolean bypassesRedirect() {
    try {
      return redirectsOutput()
          && find().filter(run -> run.start().number() > lastRedirectedStart()).isPresent();
    } catch (IOException e) {
      return true;
    }
  }

  private boolean redirectsOutput() {
    return !output.equals(ProcessBuilder.Redirect.INHERIT);
  }

  private int lastRedirectedStart() {
    try {
      return Integer.parseInt(Files.readString(redirectedFile));
    } catch (IOException | NumberFormatException e) {
      return 0;
    }
  }

  /** Records for a later agent that a run has answered a probe. */
  public void recordAnswer(EngineRun run) throws IOException {
    DurableFile.write(answeredFile, run.process().toString());
  }

  /** Whether a run has ever answered a probe. */
  public boolean hasAnswered(EngineRun run) throws IOException {
    return Files.exists(answeredFile)
        && Files.readString(answeredFile).equals(run.process().toString());
  }

  /** Signals the engine to stop. Does nothing if it has exited. */
  public void signal(StopRequest.Signal signal) throws IOException {
    send(signal.name());
  }

  /** Sends SIGKILL to the engine. */
  public void kill() throws IOException {
    send("KILL");
  }

  /**
   * Sends SIGKILL to the current run only if it matches. May be called from any thread.
   *
   * @return the run, which may take a moment to exit; empty if no matching run exists
   */
  public Optional<EngineRun> kill(Predicate<EngineRun> matcher) throws IOException {
    pidFileLock.lock();
    try {
      Optional<EngineRun> found = find().filter(matcher);
      if (found.isPresent()) {
        killedRun = found.get();
        kill();
      }
      return found;
    } finally {
      pidFileLock.unlock();
    }
  }

  /**
   * Returns whether a run was ended by {@link #kill(Predicate)}, which does not count as a crash.
   */
  public boolean wasKilledOnRequest(EngineRun run) {
    return run.equals(killedRun);
  }

  /**
   * Returns whether a run was ended by SIGKILL. Call it before {@link #consumeExitDescription},
   * which deletes the exit file.
   */
  public boolean endedBySigkill(EngineRun run) {
    try {
      return exitCode(run) == 128 + 9;
    } catch (IOException | NumberFormatException e) {
      return false;
    }
  }

  /**
   * Describes how a run ended, as a predicate such as {@code was ended by signal 9}, and deletes
   * its exit file.
   */
  public String consumeExitDescription(EngineRun run) {
    try {
      int code = exitCode(run);
      Files.deleteIfExists(exitFile(run));
      return code > 128 ? "was ended by signal " + (code - 128) : "exited with code " + code;
    } catch (IOException | NumberFormatException e) {
      return "ended";
    }
  }

  private int exitCode(EngineRun run) throws IOException {
    return Integer.parseInt(Files.readString(exitFile(run)).strip());
  }

  private Path exitFile(EngineRun run) {
    return exits.resolve(Long.toString(run.pid()));
  }

  private void send(String signal) throws IOException {
    launch(
        new ProcessBuilder(command("signal", List.of(signal)))
            .redirectOutput(ProcessBuilder.Redirect.INHERIT));
  }

  private List<String> command(String verb, List<String> rest) {
    var command =
        new ArrayList<>(List.of(launcher.toString(), verb, "--record", pidFile.toString(), "--"));
    command.addAll(rest);
    return command;
  }

  private static void launch(ProcessBuilder builder) throws IOException {
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(LAUNCH_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the launcher did not respond");
      }
      if (process.exitValue() != 0) {
        byte[] failure = process.getErrorStream().readAllBytes();
        throw new IOException(new String(failure, StandardCharsets.UTF_8).strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private Optional<ProcessIdentity> readPidFile() throws IOException {
    try {
      return ProcessIdentity.parse(Files.readString(pidFile));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private EngineRun.Start lastStart() {
    try {
      return EngineRun.Start.read(Files.readString(startFile));
    } catch (IOException e) {
      return EngineRun.Start.NONE;
    }
  }

  /**
   * Calls the listener once it is watching, and whenever the launcher has recorded an exit, until
   * the thread is interrupted.
   *
   * @throws IOException if the directory can't be watched, such as at the node's limit of inotify
   *     instances
   */
  public void watchExits(Runnable listener) throws IOException, InterruptedException {
    try (WatchService watcher = exits.getFileSystem().newWatchService()) {
      WatchKey key =
          Files.createDirectories(exits).register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
      listener.run();
      do {
        watcher.take().pollEvents();
        listener.run();
      } while (key.reset());
    }
  }
}
