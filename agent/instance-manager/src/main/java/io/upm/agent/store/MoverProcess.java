package io.upm.agent.store;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.agent.process.ChildEnvironment;
import io.upm.spi.PluginException;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process of the mover. Sends it tasks, and routes its reports to the threads that wait for
 * them.
 */
final class MoverProcess {
  private static final Logger LOG = LoggerFactory.getLogger(MoverProcess.class);
  static final JsonMapper JSON = JsonMapper.builder().build();

  /** Time for the mover to abort an incomplete upload. */
  private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);

  /** This is longer than the pause between two archived logs of a database in use. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(70);

  private final Process process;
  private final Map<Long, Task> tasks = new ConcurrentHashMap<>();
  private long lastId;
  private long lastIdAtIdleCheck;
  private boolean closed;

  private MoverProcess(Process process) {
    this.process = process;
  }

  static MoverProcess start(Path program) {
    var builder = new ProcessBuilder(program.toString()).redirectError(Redirect.INHERIT);
    ChildEnvironment.prepare(builder.environment(), Map.of());
    try {
      var started = new MoverProcess(builder.start());
      // Reading a pipe would block a virtual thread's carrier.
      Thread.ofPlatform().daemon().name("mover reports").start(started::routeReports);
      Thread.ofVirtual().name("mover idle check").start(started::stopWhenIdle);
      return started;
    } catch (IOException e) {
      throw PluginException.internal("cannot start %s: %s".formatted(program, e.getMessage()), e);
    }
  }

  /** Returns empty if the process has ended, or is about to. */
  synchronized Optional<Task> reserveTask() {
    if (closed) {
      return Optional.empty();
    }
    var task = new Task(++lastId);
    tasks.put(task.id, task);
    return Optional.of(task);
  }

  private void routeReports() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        MoverReport report = JSON.readValue(line, MoverReport.class);
        Optional.ofNullable(tasks.get(report.id())).ifPresent(task -> task.receive(report));
      }
    } catch (IOException e) {
      LOG.debug("The mover's reports can't be read.", e);
    } finally {
      failRemainingTasks();
    }
  }

  private synchronized void failRemainingTasks() {
    closed = true;
    process.destroy();
    var failure =
        new MoverReport.Failure(
            "the mover failed: it exited without a result",
            /* retryable= */ true,
            /* missing= */ false);
    tasks.values().forEach(task -> task.receive(new MoverReport(task.id, null, null, failure)));
  }

  private void stopWhenIdle() {
    try {
      while (!process.waitFor(IDLE_TIMEOUT)) {
        stopIfIdle();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void stopIfIdle() {
    if (tasks.isEmpty() && lastId == lastIdAtIdleCheck) {
      closed = true;
      process.destroy();
    }
    lastIdAtIdleCheck = lastId;
  }

  /** One task of this process. */
  final class Task {
    private final long id;
    private final BlockingQueue<MoverReport> reports = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private Task(long id) {
      this.id = id;
    }

    MoverReport run(MoverTask task, LongConsumer progress) {
      try {
        send(JSON.valueToTree(task));
        while (true) {
          MoverReport report = reports.take();
          if (report.bytes() == null) {
            return report;
          }
          progress.accept(report.bytes());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw PluginException.retryable("interrupted during the data transfer", e);
      } finally {
        cancelUnlessEnded();
        tasks.remove(id);
      }
    }

    private void receive(MoverReport report) {
      if (report.bytes() == null) {
        ended.complete(true);
      }
      reports.add(report);
    }

    private void cancelUnlessEnded() {
      if (!ended.isDone()) {
        send(JSON.createObjectNode().put("verb", "cancel"));
        if (!ended.completeOnTimeout(false, CANCEL_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join()) {
          process.destroyForcibly();
        }
      }
    }

    /** If the pipe is broken, the end of the reports fails the task. */
    private void send(ObjectNode message) {
      try {
        // The stream's lock keeps one write in one piece.
        process
            .getOutputStream()
            .write((message.put("id", id) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
      } catch (IOException e) {
        process.destroyForcibly();
      }
    }
  }
}
