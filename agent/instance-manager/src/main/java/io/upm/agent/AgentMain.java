package io.upm.agent;

import io.upm.agent.log.Logging;
import io.upm.agent.state.UnusableVolume;
import io.upm.agent.train.AgentTraining;
import io.upm.host.net.NameCache;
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
  private enum End {
    /** The container is stopping. */
    STOP(0),
    /** A new agent takes over. */
    MAKE_WAY(75);

    /** The launcher interprets this code. */
    private final int exitCode;

    End(int exitCode) {
      this.exitCode = exitCode;
    }
  }

  private AgentMain() {}

  /**
   * Runs the agent until it receives a signal. With {@code --train [plugin.zip]}, runs {@link
   * AgentTraining} instead.
   */
  public static void main(String[] arguments) {
    NameCache.keepShort();
    Logging.toStandardOutput();
    Logger log = LoggerFactory.getLogger(AgentMain.class);
    // A shutdown hook would race with the hooks of logging and other libraries. A signal that
    // arrives before this line ends the process, and the launcher then starts another agent to stop
    // the engine.
    var told = new CompletableFuture<End>();
    Signal.handle(new Signal("TERM"), signal -> told.complete(End.STOP));
    Signal.handle(new Signal("INT"), signal -> told.complete(End.STOP));
    End end = End.STOP;
    // An HTTP request that never completes must not hold a thread forever.
    System.setProperty("sun.net.httpserver.maxReqTime", "10");
    try {
      if (arguments.length > 0 && arguments[0].equals("--train")) {
        AgentTraining.run(Arrays.stream(arguments).skip(1).findFirst().map(Path::of), version());
      } else {
        end = run(told);
      }
    } catch (Exception e) {
      log.error("the agent cannot run", e);
      System.exit(1);
    }
    System.exit(end.exitCode);
  }

  private static End run(CompletableFuture<End> told) throws Exception {
    Settings settings = Settings.from(System.getenv());
    if (settings.terminating()) {
      told.complete(End.STOP);
    }
    var identity = new Agent.Identity(version(), () -> told.complete(End.MAKE_WAY));
    while (true) {
      try (Agent agent = Agent.start(settings, identity)) {
        End end = told.join();
        if (end == End.STOP) {
          agent.terminate();
          agent.awaitFinished();
        }
        return end;
      } catch (UnusableVolume e) {
        if (!Stranded.outlast(settings, identity.version(), e, told)) {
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
