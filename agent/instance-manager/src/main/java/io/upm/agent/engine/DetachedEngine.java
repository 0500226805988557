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
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts, finds and signals the engine by way of the launcher, which becomes its parent: the engine
 * neither notices when the agent dies, nor when another one takes over. The same goes for the
 * process that a plugin may want beside it.
 *
 * <p>In the run directory: {@code engine.start} is noted before a start; {@code engine.pid} is
 * written by the process itself before it turns into the engine, so that there is never an engine
 * without it; {@code engine.answered} names the last process that answered a probe; {@code
 * exits/<pid>} is written by the launcher before the process id is gone.
 */
public final class DetachedEngine {
  /** The launcher only waits for the program to be executed. */
  private static final long LAUNCH_SECONDS = 30;

  private final Path launcher;
  private final Path record;
  private final Path noted;
  private final Path answered;
  private final Path exits;
  private final InstantSource clock;

  /** Held while the record changes, so that what is signalled is what was meant. */
  private final ReentrantLock recording = new ReentrantLock();

  private volatile @Nullable EngineRun condemned;

  /**
   * @param name what its files in the run directory begin with
   */
  public DetachedEngine(Path launcher, Path run, String name, InstantSource clock) {
    this.launcher = launcher;
    this.record = run.resolve(name + ".pid");
    this.noted = run.resolve(name + ".start");
    this.answered = run.resolve(name + ".answered");
    this.exits = run.resolve("exits");
    this.clock = clock;
  }

  /** The engine that runs in this container, whoever started it. */
  public Optional<EngineRun> find() throws IOException {
    return recorded()
        .filter(ProcessIdentity::exists)
        .map(process -> new EngineRun(process, lastStart()));
  }

  public boolean exists(EngineRun run) {
    return run.process().exists();
  }

  /** Starts of the engine since the container started. */
  public int starts() {
    return lastStart().number();
  }

  /**
   * Starts the engine; its output goes to the container's standard output.
   *
   * @throws IOException when the program can't be executed
   */
  public EngineRun start(ProcessSpec spec, String configDigest) throws IOException {
    recording.lock();
    try {
      return launched(spec, configDigest);
    } finally {
      recording.unlock();
    }
  }

  private EngineRun launched(ProcessSpec spec, String configDigest) throws IOException {
    var start = new EngineRun.Start(starts() + 1, clock.millis(), configDigest);
    DurableFile.write(noted, start.write());
    Files.deleteIfExists(record);
    var command = command("detach", spec.command());
    var builder = new ProcessBuilder(command).directory(spec.directory().toFile());
    ChildEnvironment.prepare(builder.environment(), spec.environment());
    launch(builder);
    return recorded()
        .map(process -> new EngineRun(process, start))
        .orElseThrow(() -> new IOException("the launcher left no record of the engine"));
  }

  /** Notes for a later agent that a run has answered a probe. */
  public void noteAnswer(EngineRun run) throws IOException {
    DurableFile.write(answered, run.process().toString());
  }

  /** Whether a run has ever answered a probe. */
  public boolean hasAnswered(EngineRun run) throws IOException {
    return Files.exists(answered) && Files.readString(answered).equals(run.process().toString());
  }

  /** Asks the engine to stop. Nothing happens when it is gone. */
  public void signal(StopRequest.Signal signal) throws IOException {
    send(signal.name());
  }

  /** Ends the engine without asking. */
  public void kill() throws IOException {
    send("KILL");
  }

  /**
   * Ends the run that fits without asking, and no other; from any thread.
   *
   * @return the run, which may take a moment to go; empty when none that fits is there
   */
  public Optional<EngineRun> kill(Predicate<EngineRun> meant) throws IOException {
    recording.lock();
    try {
      Optional<EngineRun> found = find().filter(meant);
      if (found.isPresent()) {
        condemned = found.get();
        kill();
      }
      return found;
    } finally {
      recording.unlock();
    }
  }

  /** Whether a run was ended by {@link #kill(Predicate)}: its end is no crash. */
  public boolean wasMeant(EngineRun run) {
    return run.equals(condemned);
  }

  /** Whether a run was ended by SIGKILL. Ask before {@link #ending}, which deletes the record. */
  public boolean endedBySigkill(EngineRun run) {
    try {
      return exitCode(run) == 128 + 9;
    } catch (IOException | NumberFormatException e) {
      return false;
    }
  }

  /** How a run ended, as half a sentence such as {@code was killed by signal 9}. */
  public String ending(EngineRun run) {
    try {
      int code = exitCode(run);
      Files.deleteIfExists(exitFile(run));
      return code > 128 ? "was ended by signal " + (code - 128) : "ended with exit code " + code;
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
    launch(new ProcessBuilder(command("signal", List.of(signal))));
  }

  private List<String> command(String verb, List<String> rest) {
    var command =
        new ArrayList<>(List.of(launcher.toString(), verb, "--record", record.toString(), "--"));
    command.addAll(rest);
    return command;
  }

  private static void launch(ProcessBuilder builder) throws IOException {
    Process process = builder.redirectOutput(ProcessBuilder.Redirect.INHERIT).start();
    try {
      process.getOutputStream().close();
      if (!process.waitFor(LAUNCH_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("the launcher does not answer");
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

  private Optional<ProcessIdentity> recorded() throws IOException {
    try {
      return ProcessIdentity.parse(Files.readString(record));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private EngineRun.Start lastStart() {
    try {
      return EngineRun.Start.read(Files.readString(noted));
    } catch (IOException e) {
      return EngineRun.Start.NONE;
    }
  }
}
