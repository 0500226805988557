package io.upm.testkit.engine;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Volume;
import io.upm.spi.engine.EngineDescriptor;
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
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * A test container for an engine. It idles, and runs programs on request as the engine's user. One
 * directory has the same path inside and outside. {@link #signal}, {@link #isRunning} and a
 * separate data volume require root, because they work from the host: entering a container costs
 * more than most commands that run in it.
 */
public final class EngineBox implements ProcessRunner, AutoCloseable {
  private static final int DEFAULT_USER_ID = 999;
  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final GenericContainer<?> container;
  private final String program;
  private final Path root;
  private final List<Integer> ports;
  private final String engineUser;
  private final String address;
  private final String gateway;
  private @Nullable Path volume;
  private volatile List<ProcessHandle> signalled = List.of();

  /**
   * Starts a container with one port, whose programs run as UID 999.
   *
   * @param program the name of the server's process, of at most 15 characters
   * @param volumeMiB the size of a separate data volume; 0 for none
   */
  public EngineBox(String image, String program, int memoryMiB, int volumeMiB) {
    this(image, program, memoryMiB, volumeMiB, DEFAULT_USER_ID, 1);
  }

  /**
   * Starts a container with the engine's UID, and with as many {@link #ports} as the engine has.
   *
   * @param program the name of the server's process, of at most 15 characters
   */
  public EngineBox(String image, String program, int memoryMiB, EngineDescriptor engine) {
    this(image, program, memoryMiB, 0, engine.userId(), engine.ports().size());
  }

  private EngineBox(
      String image, String program, int memoryMiB, int volumeMiB, int userId, int portCount) {
    this.engineUser = userId + ":" + userId;
    this.program = program;
    try {
      Path temporary = Files.createTempDirectory("upm-%s-".formatted(program));
      // Without root, own() opens the files to all users, so they need a private parent.
      this.root = IS_ROOT ? temporary : temporary.resolve("shared");
      this.ports = freePorts(portCount);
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
                  // The seccomp filter would be rebuilt for each process that is started in the
                  // container.
                  .withSecurityOpts(List.of("seccomp=unconfined"));
            });
    container.setPortBindings(
        ports.stream().map(port -> "127.0.0.1:%d:%d".formatted(port, port)).toList());
    container.start();
    InspectContainerResponse info = container.getContainerInfo();
    ContainerNetwork network = info.getNetworkSettings().getNetworks().values().iterator().next();
    this.address = network.getIpAddress();
    this.gateway = network.getGateway();
  }

  private static List<Integer> freePorts(int count) throws IOException {
    var found = new HashSet<Integer>();
    while (found.size() < count) {
      try (var socket = new ServerSocket(0)) {
        found.add(socket.getLocalPort());
      }
    }
    return List.copyOf(found);
  }

  public Path root() {
    return root;
  }

  public String image() {
    return container.getDockerImageName();
  }

  /** Returns the image id, which unlike the name changes with the image's content. */
  public String imageId() {
    return container.getContainerInfo().getImageId();
  }

  /** Returns the folder in which the container sees its own control groups. It requires root. */
  Path controlGroups() {
    return Path.of(
        "/proc/%d/root/sys/fs/cgroup"
            .formatted(container.getContainerInfo().getState().getPidLong()));
  }

  public int port() {
    return ports.getFirst();
  }

  /** Returns the ports that have the same number in the container and on the loopback address. */
  public List<Integer> ports() {
    return ports;
  }

  /** Returns the address at which the host and other containers reach this container. */
  public String address() {
    return address;
  }

  /** Returns the address at which this container reaches the host. */
  public String gateway() {
    return gateway;
  }

  @Override
  public Result run(ProcessSpec spec, byte[] input, Duration limit) {
    try {
      own();
      // Several programs may run concurrently.
      Path file = Files.createTempFile(root.resolve("run"), "input", "");
      Files.write(file, input);
      own();
      // The engine's user must create the pipe, as it does in the agent.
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

  static List<String> withEnvironment(ProcessSpec spec) {
    var command = new ArrayList<>(List.of("env"));
    spec.environment().forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(spec.command());
    return spec.environment().isEmpty() ? spec.command() : command;
  }

  /** Kills the program if the calling thread is interrupted, as the agent does. */
  private ExecResult execUnlessInterrupted(List<String> command, Path pid) {
    try {
      return exec(engineUser, command);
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
    exec(engineUser, command);
  }

  /** Sends a signal, such as TERM, to the engine's server. */
  public void signal(String name) {
    signalled = servers().toList();
    signalled.forEach(server -> runOnHost("kill", "-" + name, server.pid()));
  }

  public boolean isRunning() {
    return servers().findAny().isPresent() || signalled.stream().anyMatch(EngineBox::hasThreads);
  }

  /** An exiting process keeps its files and their locks until its last thread has ended. */
  private static boolean hasThreads(ProcessHandle process) {
    try {
      String status = Files.readString(Path.of("/proc/%d/status".formatted(process.pid())));
      return process.isAlive()
          && !(status.contains("State:\tZ") && status.contains("Threads:\t1\n"));
    } catch (IOException gone) {
      return false;
    }
  }

  /** Returns the server's processes, without zombies, which nothing reaps here. */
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

  /** Returns the PID namespace of a process. */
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

  /**
   * Gives the engine's user ownership of all files. The test creates files as root, while in a Pod
   * the agent runs as the engine's user. A test without root keeps its access through the files'
   * modes.
   */
  public void own() {
    // Files may be deleted concurrently.
    if (IS_ROOT) {
      runOnHost("chown", "-R", "--quiet", engineUser, root);
    } else {
      exec(
          "0:0",
          List.of(
              "sh",
              "-c",
              "chown -R \"$0\" \"$1\"; chmod -R a+rwX \"$1\"",
              engineUser,
              root.toString()));
    }
  }

  @Override
  public void close() {
    // A running server would create files while others are being removed.
    exec("0:0", List.of("sh", "-c", "kill -9 -1; rm -rf " + root + "/*"));
    container.stop();
    try {
      if (volume != null) {
        mount("umount", volume);
        Files.delete(volume);
      }
      Files.deleteIfExists(root);
      if (!IS_ROOT) {
        Files.deleteIfExists(Objects.requireNonNull(root.getParent()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void mount(Object... command) throws IOException {
    if (runOnHost(command) != 0) {
      throw new IOException("%s failed: it requires root".formatted(List.of(command)));
    }
  }

  private static int runOnHost(Object... command) {
    try {
      return Processes.awaitExit(
          new ProcessBuilder(Stream.of(command).map(Object::toString).toList())
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for nothing, because no server listens on a port yet. */
  private static final class RunningOnly extends AbstractWaitStrategy {
    @Override
    protected void waitUntilReady() {}
  }
}
