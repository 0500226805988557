package io.upm.agent.container;

import static org.awaitility.Awaitility.await;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.okhttp.OkHttpChannelBuilder;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** Simulates the container by running the launcher and the agent as local processes. */
public final class Container implements AutoCloseable {
  /** The host name in the agent's certificate. */
  public static final String SERVER_NAME = "demo-0.space.upm";

  /** Long enough for a slow machine that runs several of these containers in parallel. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  static {
    Awaitility.setDefaultTimeout(PATIENCE);
  }

  /**
   * The ports are below the kernel's ephemeral range, and each fork has its own range, so nothing
   * takes a port before the agent binds it.
   */
  private static final AtomicInteger NEXT_PORT =
      new AtomicInteger(20_000 + 1_000 * Integer.getInteger("upm.fork", 0));

  private final Path root;
  private final RuntimeCa authority;
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final int grpcPort = freePort();
  private final int httpPort = freePort();
  private @Nullable Process launcher;
  private int stopBudgetSeconds = 10;
  private int passwordOverlapSeconds = 900;

  public Container(Path root, RuntimeCa authority) {
    this.root = root;
    this.authority = authority;
    authorise(authority.forUnit("space", "demo-0"));
  }

  public Path data() {
    return root.resolve("data");
  }

  public Path run() {
    return root.resolve("run");
  }

  public Path tls() {
    return root.resolve("tls");
  }

  public void authorise(RuntimeCa.Pem pem) {
    try {
      pem.writeTo(tls());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void stopBudget(int seconds) {
    stopBudgetSeconds = seconds;
  }

  public void passwordOverlap(int seconds) {
    passwordOverlapSeconds = seconds;
  }

  /** Changes a key of the mounted Secret atomically, as Kubernetes does. */
  public void password(String user, String value) throws IOException {
    Files.createDirectories(secret());
    Path fresh = root.resolve("password");
    Files.writeString(fresh, value);
    Files.move(fresh, secret().resolve(user), StandardCopyOption.REPLACE_EXISTING);
  }

  private Path secret() {
    return root.resolve("secret");
  }

  /** Changes the mounted document atomically, as Kubernetes does. */
  public void mount(InstanceDocument document) throws IOException {
    Path file = root.resolve("instance/instance.json");
    Files.createDirectories(file.getParent());
    Path fresh = file.resolveSibling("new");
    Files.writeString(fresh, InstanceDocuments.write(document));
    Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
  }

  public InstanceDocument document(long revision, boolean running, Map<String, String> parameters) {
    return document(revision, running, false, parameters);
  }

  /** Returns the document of an instance that starts once an action has restored its data. */
  public InstanceDocument toBeRestored(long revision) {
    return document(revision, true, true, Map.of());
  }

  private InstanceDocument document(
      long revision, boolean running, boolean awaitsRestore, Map<String, String> parameters) {
    var all = new HashMap<>(Map.of("role", "alone"));
    all.putAll(parameters);
    return new InstanceDocument(
        revision,
        "testengine",
        "1.2",
        "",
        running,
        awaitsRestore,
        new InstanceDocument.Identity("space", "demo", "demo-0", 0, "demo-0.demo"),
        new InstanceDocument.Limits(64 << 20, 1000),
        Map.of("data", data().toString()),
        Map.of("PROGRAM", AgentPrograms.ENGINE.toString()),
        Map.of("client", 7000),
        List.of(),
        all,
        secret().toString(),
        "",
        null);
  }

  public void start() {
    start(List.of());
  }

  /**
   * Starts the launcher, which starts the agent. With {@code unshare} as the prefix, the launcher
   * is PID 1 of a namespace.
   */
  public void start(List<String> prefix) {
    var command = new ArrayList<>(prefix);
    command.addAll(List.of(AgentPrograms.LAUNCHER.toString(), "supervise", "--"));
    command.addAll(AgentPrograms.agent());
    run(command);
  }

  /** Starts a launcher that finds its agents in the given installation trees. */
  public void start(Trees trees) {
    run(List.of(trees.launcher().toString()));
  }

  private void run(List<String> command) {
    var builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    builder
        .environment()
        .putAll(
            Map.of(
                "UPM_RUN_DIR", run().toString(),
                "UPM_TLS_DIR", tls().toString(),
                "UPM_INSTANCE_FILE", root.resolve("instance/instance.json").toString(),
                "UPM_LAUNCHER", AgentPrograms.LAUNCHER.toString(),
                "UPM_GRPC_PORT", Integer.toString(grpcPort),
                "UPM_HTTP_PORT", Integer.toString(httpPort),
                "UPM_STOP_BUDGET_SECONDS", Integer.toString(stopBudgetSeconds),
                "UPM_PASSWORD_OVERLAP_SECONDS", Integer.toString(passwordOverlapSeconds)));
    try {
      launcher = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Process launcher() {
    return Optional.ofNullable(launcher).orElseThrow();
  }

  /** Returns the agent's process, which is the launcher's only Java descendant. */
  public ProcessHandle agent() {
    return launcher()
        .descendants()
        .filter(child -> child.info().command().orElse("").endsWith("/java"))
        .findFirst()
        .orElseThrow();
  }

  /** Sends SIGTERM, as the kubelet does, and returns the container's exit code. */
  public int stop() throws InterruptedException {
    launcher().destroy();
    if (!launcher().waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException("the container goes on\n" + output());
    }
    return launcher().exitValue();
  }

  /** All that the container wrote to its standard output. */
  public String output() {
    return text(log());
  }

  /** Returns the engine's journal, which has one word per event. */
  public List<String> journal() {
    return onVolume("db/journal").lines().toList();
  }

  /** Content of a file on the data volume; empty when it isn't there. */
  public String onVolume(String file) {
    return text(data().resolve(file));
  }

  private static String text(Path file) {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path log() {
    return root.resolve("container.log");
  }

  /** Returns a client with the runtime's certificate. */
  public AgentCaller runtime() {
    return caller(authority.forRuntime());
  }

  /** Returns a client with the given certificate. */
  public AgentCaller caller(RuntimeCa.Pem pem) {
    return new AgentCaller(channel(pem));
  }

  /** Returns a client that trusts the CA but presents no certificate. */
  public AgentCaller nameless() {
    try {
      return new AgentCaller(
          channel(
              TlsChannelCredentials.newBuilder()
                  .trustManager(stream(authority.forRuntime().authority()))
                  .build()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns a channel for calls that {@link AgentCaller} can't make. It is closed with the
   * container.
   */
  public ManagedChannel channel(RuntimeCa.Pem pem) {
    try {
      return channel(
          TlsChannelCredentials.newBuilder()
              .keyManager(stream(pem.certificate()), stream(pem.key()))
              .trustManager(stream(pem.authority()))
              .build());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ManagedChannel channel(ChannelCredentials credentials) {
    ManagedChannel channel =
        OkHttpChannelBuilder.forAddress("127.0.0.1", grpcPort, credentials)
            .overrideAuthority(SERVER_NAME)
            .build();
    opened.add(channel::shutdownNow);
    return channel;
  }

  private static ByteArrayInputStream stream(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }

  public int grpcPort() {
    return grpcPort;
  }

  public int httpPort() {
    return httpPort;
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
    Process process = launcher;
    if (process != null && process.isAlive()) {
      List<ProcessHandle> all = process.descendants().toList();
      process.destroyForcibly();
      all.forEach(ProcessHandle::destroyForcibly);
      await("end of the container").atMost(PATIENCE).until(() -> !process.isAlive());
    }
  }

  private static int freePort() {
    while (true) {
      int port = NEXT_PORT.getAndIncrement();
      try (var socket = new ServerSocket(port)) {
        return socket.getLocalPort();
      } catch (BindException taken) {
        // An unrelated program uses this port. Try the next one.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
