package io.upm.testkit.engine;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Volume;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * A container that sleeps, and runs what it is told to as the engine's user. One directory has the
 * same path inside and outside. It takes root: what can be done from outside is, as each entry into
 * a container costs more than most of what is done there.
 */
public final class EngineBox implements ProcessRunner, AutoCloseable {
  private static final String USER = "999:999";

  private final GenericContainer<?> container;
  private final String program;
  private final Path root;
  private final int port;
  private final String address;
  private final String gateway;
  private @Nullable Path volume;
  private volatile List<ProcessHandle> signalled = List.of();

  /**
   * Starts it.
   *
   * @param program name of the server's process, of at most 15 characters
   * @param volumeMiB size of a data volume of its own; 0 for none
   */
  public EngineBox(String image, String program, int memoryMiB, int volumeMiB) {
    this.program = program;
    try {
      this.root = Files.createTempDirectory("upm-%s-".formatted(program));
      try (var socket = new ServerSocket(0)) {
        this.port = socket.getLocalPort();
      }
      for (String directory : List.of("DATA_MOUNT", "LOG_MOUNT", "run")) {
        Files.createDirectories(root.resolve(directory));
      }
      if (volumeMiB > 0) {
        volume = root.resolve("DATA_MOUNT");
        mount("mount", "-t", "tmpfs", "-o", "size=%dm".formatted(volumeMiB), "upm", volume);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.container =
        new GenericContainer<>(DockerImageName.parse(image))
            .withImagePullPolicy(name -> false)
            .waitingFor(new RunningOnly())
            .withCreateContainerCmdModifier(command -> {
              command.withEntrypoint("sleep").withCmd("infinity");
              command
                  .getHostConfig()
                  .withBinds(new Bind(root.toString(), new Volume(root.toString())))
                  .withMemory((long) memoryMiB << 20)
                  // Its filter is made anew for each process that is started in there.
                  .withSecurityOpts(List.of("seccomp=unconfined"));
            });
    container.setPortBindings(List.of("127.0.0.1:%d:%d".formatted(port, port)));
    container.start();
    InspectContainerResponse info = container.getContainerInfo();
    ContainerNetwork network = info.getNetworkSettings().getNetworks().values().iterator().next();
    this.address = network.getIpAddress();
    this.gateway = network.getGateway();
  }

  public Path root() {
    return root;
  }

  public String image() {
    return container.getDockerImageName();
  }

  /** Which changes with the image's content, other than its name. */
  public String imageId() {
    return container.getContainerInfo().getImageId();
  }

  public int port() {
    return port;
  }

  /** Where this machine and other containers reach it. */
  public String address() {
    return address;
  }

  /** Where it reaches this machine. */
  public String gateway() {
    return gateway;
  }

  @Override
  public Result run(ProcessSpec spec, byte[] input, Duration limit) {
    try {
      own();
      // Several may run at once.
      Path file = Files.createTempFile(root.resolve("run"), "input", "");
      Files.write(file, input);
      own();
      // The pipe has to be one that the engine's user made, as the agent's is.
      Path pid = file.resolveSibling(file.getFileName() + ".pid");
      String script = "cat %s | sh -c 'echo $$ >%s; exec \"$@\"' sh \"$@\"".formatted(file, pid);
      var command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
      command.addAll(withEnvironment(spec));
      ExecResult result = execUnlessInterrupted(command, pid);
      Files.delete(file);
      Files.deleteIfExists(pid);
      return new Result(result.getExitCode(), result.getStdout() + result.getStderr());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> withEnvironment(ProcessSpec spec) {
    var command = new ArrayList<>(List.of("env"));
    spec.environment().forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(spec.command());
    return spec.environment().isEmpty() ? spec.command() : command;
  }

  /** As the agent does, it ends the program of whoever is interrupted. */
  private ExecResult execUnlessInterrupted(List<String> command, Path pid) {
    try {
      return exec(USER, command);
    } catch (IllegalStateException e) {
      if (Thread.interrupted()) {
        exec("0:0", List.of("sh", "-c", "kill -KILL $(cat %s)".formatted(pid)));
        Thread.currentThread().interrupt();
      }
      throw e;
    }
  }

  /** Starts the engine and leaves it running. */
  public void start(ProcessSpec spec) {
    own();
    var command =
        new ArrayList<>(
            List.of("sh", "-c", "\"$@\" >>%s 2>&1 &".formatted(root.resolve("run/log")), "sh"));
    command.addAll(withEnvironment(spec));
    exec(USER, command);
  }

  /** Sends a signal, such as TERM, to the engine's server. */
  public void signal(String name) {
    signalled = servers().toList();
    signalled.forEach(server -> outside("kill", "-" + name, server.pid()));
  }

  public boolean isRunning() {
    return servers().findAny().isPresent() || signalled.stream().anyMatch(EngineBox::hasThreads);
  }

  /** A process that ends keeps its files and their locks until its last thread is gone. */
  private static boolean hasThreads(ProcessHandle process) {
    String[] threads = Path.of("/proc/%d/task".formatted(process.pid())).toFile().list();
    return process.isAlive() && threads != null && threads.length > 1;
  }

  /** Processes of the server; not those that are over, which nobody reaps here. */
  private Stream<ProcessHandle> servers() {
    Path own = namespace(container.getContainerInfo().getState().getPidLong());
    return ProcessHandle.allProcesses()
        .filter(process -> name(process.pid()).equals(program))
        .filter(process -> process.info().command().isPresent())
        .filter(process -> own.equals(namespace(process.pid())));
  }

  private static String name(long pid) {
    try {
      return Files.readString(Path.of("/proc/%d/comm".formatted(pid))).strip();
    } catch (IOException e) {
      return "";
    }
  }

  /** The namespace of processes that one belongs to. */
  private static Path namespace(long pid) {
    try {
      return Files.readSymbolicLink(Path.of("/proc/%d/ns/pid".formatted(pid)));
    } catch (IOException e) {
      return Path.of("");
    }
  }

  public String log() {
    try {
      Path log = root.resolve("run/log");
      return Files.exists(log) ? Files.readString(log) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public ExecResult exec(String user, List<String> command) {
    try {
      return container.execInContainer(
          ExecConfig.builder().user(user).command(command.toArray(String[]::new)).build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** What this process made belongs to root: in a Pod both have the engine's user. */
  public void own() {
    // Files may vanish meanwhile.
    outside("chown", "-R", "--quiet", USER, root);
  }

  @Override
  public void close() {
    // A server that still runs would make files while others are removed.
    exec("0:0", List.of("sh", "-c", "kill -9 -1; rm -rf " + root + "/*"));
    container.stop();
    try {
      if (volume != null) {
        mount("umount", volume);
        Files.delete(volume);
      }
      Files.deleteIfExists(root);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void mount(Object... command) throws IOException {
    if (outside(command) != 0) {
      throw new IOException("%s failed: it takes root".formatted(List.of(command)));
    }
  }

  private static int outside(Object... command) {
    try {
      return new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start()
          .onExit()
          .join()
          .exitValue();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** There is no server yet whose port could be waited for. */
  private static final class RunningOnly extends AbstractWaitStrategy {
    @Override
    protected void waitUntilReady() {}
  }
}
