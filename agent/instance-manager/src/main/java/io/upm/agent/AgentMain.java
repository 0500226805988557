package io.upm.agent;

import io.upm.agent.log.Logging;
import io.upm.agent.state.UnusableVolumeException;
import io.upm.agent.train.AgentTraining;
import io.upm.host.net.DnsCache;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;

/** The entry point of the agent's process. */
public final class AgentMain {
  /** Why the process exits. */
  private enum ExitReason {
    /** The container is stopping. */
    STOP(0),
    /** A new agent takes over. */
    UPGRADE(75);

    /** The launcher interprets this code. */
    private final int exitCode;

    ExitReason(int exitCode) {
      this.exitCode = exitCode;
    }
  }

  private AgentMain() {}

  /**
   * Runs the agent until it receives a signal. With {@code --train [plugin.zip]}, runs {@link
   * AgentTraining} instead.
   */
  public static void main(String[] arguments) {
    DnsCache.useShortTtl();
    Logging.toStandardOutput();
    Logger log = LoggerFactory.getLogger(AgentMain.class);
    // A shutdown hook would race with the hooks of logging and other libraries. A signal that
    // arrives before this line ends the process, and the launcher then starts another agent to stop
    // the engine.
    var exitRequest = new CompletableFuture<ExitReason>();
    Signal.handle(new Signal("TERM"), signal -> exitRequest.complete(ExitReason.STOP));
    Signal.handle(new Signal("INT"), signal -> exitRequest.complete(ExitReason.STOP));
    ExitReason exitReason = ExitReason.STOP;
    try {
      if (arguments.length > 0 && arguments[0].equals("--train")) {
        AgentTraining.run(Arrays.stream(arguments).skip(1).findFirst().map(Path::of), version());
      } else {
        exitReason = run(exitRequest);
      }
    } catch (Exception e) {
      log.error("the agent cannot run", e);
      System.exit(1);
    }
    System.exit(exitReason.exitCode);
  }

  private static ExitReason run(CompletableFuture<ExitReason> exitRequest) throws Exception {
    Settings settings = Settings.from(System.getenv());
    if (settings.terminating()) {
      exitRequest.complete(ExitReason.STOP);
    }
    var identity = new Agent.Identity(version(), () -> exitRequest.complete(ExitReason.UPGRADE));
    while (true) {
      try (Agent agent = Agent.start(settings, identity)) {
        ExitReason exitReason = exitRequest.join();
        if (exitReason == ExitReason.STOP) {
          agent.terminate();
          agent.awaitFinished();
        }
        return exitReason;
      } catch (UnusableVolumeException e) {
        if (!DegradedAgent.runUntilWritable(settings, identity.version(), e, exitRequest)) {
          throw e;
        }
      }
    }
  }

  private static String version() {
    return Optional.ofNullable(AgentMain.class.getPackage().getImplementationVersion())
        .orElse("dev");
  }
}
