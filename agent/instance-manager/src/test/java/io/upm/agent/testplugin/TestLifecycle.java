package io.upm.agent.testplugin;

import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class TestLifecycle implements EngineLifecycle {
  private final AgentContext context;
  private final TestMetrics metrics = new TestMetrics();

  TestLifecycle(AgentContext context) {
    this.context = context;
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(database(instance)) && !hasFault("overlooks-data");
  }

  @Override
  public void initialize(Instance instance) {
    if (context.accounts().password("root").isEmpty()) {
      throw PluginException.user("the Secret has no password of root");
    }
    Path staging = instance.layout().data().resolve("db.new");
    var made =
        context
            .processes()
            .run(
                program(instance, List.of("--initialize", staging.toString())),
                new byte[0],
                Duration.ofMinutes(1));
    if (!made.succeeded()) {
      throw PluginException.retryable(made.output(), null);
    }
    try {
      Files.move(staging, database(instance), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw PluginException.retryable("can't move " + staging, e);
    }
  }

  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    return Optional.of(
        program(instance, List.of("--check", candidate.resolve("engine.conf").toString())));
  }

  /** Delays the engine's start while the file {@code awaited} exists on the data volume. */
  @Override
  public Optional<Health> awaits(Instance instance) {
    return Files.exists(instance.layout().data().resolve("awaited")) || hasFault("never-starts")
        ? Optional.of(Health.down("the file is gone").withFact("awaited", "file"))
        : Optional.empty();
  }

  @Override
  public ProcessSpec start(Instance instance) {
    return program(
        instance,
        List.of(
            "--config",
            instance.layout().config().resolve("engine.conf").toString(),
            "--data",
            database(instance).toString(),
            "--socket",
            socket(instance).toString()));
  }

  /** Runs a helper process while the file {@code companion} exists on the data volume. */
  @Override
  public Optional<ProcessSpec> companion(Instance instance) {
    return Files.exists(instance.layout().data().resolve("companion"))
        ? Optional.of(
            new ProcessSpec(List.of("sleep", "infinity"), Map.of(), instance.layout().data()))
        : Optional.empty();
  }

  /** The action "move" lacks a program if the plugin's zip has the file {@code needs-program}. */
  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    boolean lacks = TestLifecycle.class.getResource("/needs-program") != null;
    return List.of(ImageRequirement.program(lacks ? "absent-program" : "sleep").forActions("move"));
  }

  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public boolean mayRefuseStop() {
    return hasFault("may-refuse-stop");
  }

  @Override
  public Health probe(Instance instance) {
    if (hasFault("fills-heap")) {
      var hoard = new ArrayList<byte[]>();
      while (hoard.add(new byte[1 << 20])) {
        Thread.onSpinWait();
      }
    }
    if (hasFault("spins")) {
      while (true) {
        Thread.onSpinWait();
      }
    }
    if (Files.exists(instance.layout().data().resolve("probe-throws"))) {
      throw new NumberFormatException("a misspelled statistic");
    }
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.connect(UnixDomainSocketAddress.of(socket(instance)));
      var reader = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
      String[] answer = String.valueOf(reader.readLine()).split(" ", 2);
      return new Health(
          true,
          true,
          answer[0],
          "",
          Map.of("tag", answer[1]),
          Map.of("now", Long.toString(System.nanoTime())));
    } catch (IOException e) {
      return Health.down("no answer: " + e.getMessage());
    }
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new TestLiveParameters());
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    // A build with the resource fixed-passwords doesn't support live password changes.
    return getClass().getResource("/fixed-passwords") == null
        ? Optional.of(new TestLiveAccounts(context.accounts()))
        : Optional.empty();
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(metrics);
  }

  @Override
  public List<Path> logs(Instance instance) {
    return List.of(instance.layout().data().resolve("slow.log"));
  }

  private static ProcessSpec program(Instance instance, List<String> arguments) {
    var command = new ArrayList<>(List.of(instance.settings().get("PROGRAM")));
    command.addAll(arguments);
    return new ProcessSpec(command, Map.of(), instance.layout().data());
  }

  private static Path database(Instance instance) {
    return instance.layout().data().resolve("db");
  }

  private static Path socket(Instance instance) {
    return instance.layout().run().resolve("engine.sock");
  }

  private static boolean hasFault(String resource) {
    return TestLifecycle.class.getResource("/" + resource) != null;
  }
}
