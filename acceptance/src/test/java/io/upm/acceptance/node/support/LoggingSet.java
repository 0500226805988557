package io.upm.acceptance.node.support;

import java.time.Duration;
import java.util.stream.Stream;

/** A set of one unit with the default options, for tests of what reaches its Pod's log. */
public final class LoggingSet implements AutoCloseable {
  public static final String NAME = "db";
  public static final String UNIT = NAME + "-0";

  public final Cluster cluster;
  public final Tool upm;

  public LoggingSet(String engine) {
    cluster = Cluster.inNamespace("acceptance-logs-" + engine);
    upm = new Tool(cluster.namespace);
    upm.runInProcess("create", engine, NAME, "--units", "1", "--memory", "1Gi", "--cpu", "50m")
        .expect(0);
  }

  /** Sends input to the engine's client, whether it fails or not. */
  public void send(String input, String... clientArguments) {
    upm.connect(
        input,
        Stream.concat(Stream.of(NAME, "--"), Stream.of(clientArguments)).toArray(String[]::new));
  }

  /** Returns the Pod's log, once it contains a text. */
  public String awaitPodLog(String text) {
    cluster.await(text, Duration.ofSeconds(1), () -> podLog().contains(text));
    return podLog();
  }

  public String fullLog(String source) {
    return upm.runInProcess("logs", UNIT, "--full", "--of", source).expect(0).out();
  }

  private String podLog() {
    return cluster.client.pods().inNamespace(cluster.namespace).withName(UNIT).getLog();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
