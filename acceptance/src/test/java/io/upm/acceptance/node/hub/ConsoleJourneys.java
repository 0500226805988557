package io.upm.acceptance.node.hub;

import io.upm.acceptance.node.support.HostProgram;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Runs the journeys of {@code platform/hub/console/journeys} in a browser, against the hub on the
 * nodes.
 */
final class ConsoleJourneys implements AutoCloseable {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final Duration LIMIT = Duration.ofMinutes(12);
  private static final String LOOPBACK = "127.0.0.1";

  private final String address;
  private final String project;
  private final Path folder;
  private final HostProgram forwarder;

  private ConsoleJourneys(String address, String project, Path folder, HostProgram forwarder) {
    this.address = address;
    this.project = project;
    this.folder = folder;
    this.forwarder = forwarder;
  }

  /**
   * Forwards a port to the hub.
   *
   * @param folder a private folder, through which the test and the journeys exchange secrets
   */
  static ConsoleJourneys connect(String project, Path folder) throws IOException {
    Files.writeString(folder.resolve("password"), UUID.randomUUID().toString());
    int port = HostProgram.freePort(LOOPBACK);
    var command =
        new ProcessBuilder(
            Tool.kubectl(),
            "--kubeconfig=" + System.getenv("UPM_KUBECONFIG"),
            "--namespace=upm-system",
            "port-forward",
            "--address=" + LOOPBACK,
            "service/upm-hub",
            port + ":http");
    HostProgram forwarder =
        HostProgram.start(command, LOOPBACK, port, folder.resolve("forward.log"));
    return new ConsoleJourneys(
        "http://%s:%d".formatted(LOOPBACK, port), project, folder, forwarder);
  }

  /** Leaves a login link of the account admin for the next journey. */
  void shareLoginLink() throws IOException {
    shareSecret(
        "link",
        new Tool(project)
            .runOffline("hub", "open", "--address", address, "--print")
            .expect(0)
            .out()
            .strip());
  }

  void shareSecret(String name, String value) throws IOException {
    Files.writeString(folder.resolve(name), value);
  }

  /** Returns the administrator's password of a database, as the console showed it to a journey. */
  String revealedPassword(String set) throws IOException {
    return Files.readString(folder.resolve(set + ".password"));
  }

  void run(String journey) {
    run(journey, Map.of());
  }

  /** Runs one journey with the values that it reads by {@code given}. They must not be secret. */
  void run(String journey, Map<String, String> given) {
    var command =
        new ArrayList<>(
            List.of(
                "env",
                "NO_COLOR=1",
                "UPM_HUB_TEST_URL=" + address,
                "UPM_HUB_TEST_PASSWORD_FILE=" + folder.resolve("password"),
                "UPM_JOURNEY_FOLDER=" + folder,
                "UPM_JOURNEY_PROJECT=" + project));
    given.forEach((name, value) -> command.add("UPM_JOURNEY_%s=%s".formatted(name, value)));
    command.addAll(
        List.of(
            "hack/console",
            "npm",
            "run",
            "test:journeys",
            "journeys/%s.test.ts".formatted(journey)));
    Programs.run(CHECKOUT, LIMIT, command).orFail(List.of("the journey", journey));
  }

  @Override
  public void close() {
    forwarder.close();
  }
}
