package io.upm.plugin.kafka.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.PropertiesFile;
import io.upm.spi.Password;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first unit of a set whose desired size is one. */
class NodeStartTest {
  @TempDir Path root;

  @Test
  void javaTakesG1OnOneProcessorAndForgetsAFailedLookupAfterASecond() throws IOException {
    var command = new ArrayList<>(start(Map.of()).command());
    command.set(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.subList(command.size() - 2, command.size()).clear();
    command.addAll(
        List.of(
            "-XX:ActiveProcessorCount=1",
            "-Xlog:gc",
            "-XshowSettings:security:properties",
            "-version"));

    Process java = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(java.getInputStream().readAllBytes(), UTF_8).lines())
        .anyMatch(line -> line.endsWith("Using G1"))
        .anyMatch(line -> line.strip().equals("networkaddress.cache.negative.ttl=1"));
  }

  @Test
  void aCollectorThatTheUserHasChosenStays() throws IOException {
    assertThat(start(Map.of("JAVA_TOOL_OPTIONS", "-Xss1m -XX:+UseZGC")).command())
        .doesNotContain("-XX:+UseG1GC");
  }

  @Test
  void aRestartWhileAScaleInWaitsKeepsTheReplicationFactors() throws IOException {
    appendVoters(0, 3);
    assertThat(properties(start(Map.of())))
        .containsEntry("default.replication.factor", "3")
        .containsEntry("offsets.topic.replication.factor", "3");

    appendVoters(1, 1);
    assertThat(properties(start(Map.of()))).containsEntry("default.replication.factor", "1");
  }

  @Test
  void onlyANewSetHasKafkasOwnTimeoutsAndTheyNeedNoCheck() throws IOException {
    assertThat(timeouts(starter(Map.of(), Map.of())))
        .containsExactly("2000", "1000", "1000", "500", "500", "500");
    assertThat(starter(Map.of(), Map.of()).shortSessionTimeout()).contains("2000");

    Map<String, String> parameters = defaultsOfANewSet();
    NodeStart newSet = starter(Map.of(), parameters);
    assertThat(timeouts(newSet)).containsExactly("9000", "2000", "2000", "1000", "1000", "1500");
    assertThat(newSet.shortSessionTimeout()).isEmpty();
    assertThat(newSet.check(root.resolve("conf"))).isEmpty();

    parameters.put("controller_quorum_request_timeout_ms", "soon");
    assertThat(starter(Map.of(), parameters).check(root.resolve("conf"))).isPresent();
  }

  private static Map<String, String> defaultsOfANewSet() {
    var parameters = new HashMap<String, String>();
    new KafkaPlugin()
        .revisedDefaults().stream()
            .filter(one -> !one.needsCertificate())
            .forEach(one -> parameters.putAll(one.parameters()));
    return parameters;
  }

  @Test
  void aNewSetCanChooseTheShortTimeouts() throws IOException {
    Map<String, String> parameters = defaultsOfANewSet();
    parameters.putAll(
        Map.of(
            "broker_session_timeout_ms", "2000",
            "controller_quorum_fetch_timeout_ms", "1000",
            "controller_quorum_request_timeout_ms", "1000",
            "controller_quorum_election_timeout_ms", "500",
            "controller_quorum_election_backoff_max_ms", "500"));

    assertThat(timeouts(starter(Map.of(), parameters)))
        .containsExactly("2000", "1000", "1000", "500", "500", "500");
  }

  private static List<String> timeouts(NodeStart starter) {
    return Stream.of(
            "broker.session.timeout.ms",
            "controller.quorum.fetch.timeout.ms",
            "controller.quorum.request.timeout.ms",
            "controller.quorum.election.timeout.ms",
            "controller.quorum.election.backoff.max.ms",
            "broker.heartbeat.interval.ms")
        .map(properties(starter.server(NodePlacement.NONE))::get)
        .toList();
  }

  @Test
  void theMetadataLogEndsAtItsLastWholeBatch() throws IOException {
    appendVoters(0, 1);
    appendVoters(1, 2);
    Path segment = appendVoters(2, 3);
    byte[] whole = Files.readAllBytes(segment);
    Files.write(segment, Arrays.copyOf(whole, whole.length - 3));

    MetadataLog log = MetadataLog.read(root.resolve("data/kafka/metadata"));

    assertThat(log)
        .isEqualTo(
            new MetadataLog(7, 2, Map.of(0, directory(0).toString(), 1, directory(1).toString())))
        .isEqualTo(MetadataLog.parse(log.text()));
  }

  private Path appendVoters(long offset, int count) throws IOException {
    var voters =
        new VotersRecord()
            .setVoters(
                IntStream.range(0, count)
                    .mapToObj(id ->
                        new VotersRecord.Voter().setVoterId(id).setVoterDirectoryId(directory(id)))
                    .toList());
    ByteBuffer batch =
        MemoryRecords.withVotersRecord(offset, 0, 7, ByteBuffer.allocate(1024), voters).buffer();
    var bytes = new byte[batch.remaining()];
    batch.get(bytes);
    return Files.write(
        Files.createDirectories(root.resolve("data/kafka/metadata/__cluster_metadata-0"))
            .resolve("0".repeat(20) + ".log"),
        bytes,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static Uuid directory(int id) {
    return new Uuid(1, id);
  }

  private static Map<String, String> properties(ProcessSpec server) {
    return PropertiesFile.read(Path.of(server.command().getLast()));
  }

  private ProcessSpec start(Map<String, String> environment) throws IOException {
    return starter(environment, Map.of()).server(NodePlacement.NONE);
  }

  private NodeStart starter(Map<String, String> environment, Map<String, String> parameters)
      throws IOException {
    Path configuration = Files.createDirectories(root.resolve("conf"));
    Path run = Files.createDirectories(root.resolve("run"));
    var instance =
        new Instance(
            new Instance.Identity("shop", "kf", "kf-0", 0, "host"),
            EngineVersion.parse("4.4.0"),
            "combined",
            Limits.NONE,
            new Layout(root.resolve("data"), configuration, run, Map.of()),
            environment,
            Map.of(),
            List.of(new Peer("kf-0", 0, "host")));
    var input = new ConfigInput(instance, parameters);
    assertThat(new KafkaSettings().check(input)).isEmpty();
    for (ConfigFile file : new KafkaSettings().render(input)) {
      Files.writeString(configuration.resolve(file.path()), file.content());
    }
    return new NodeStart(
        instance,
        _ -> Optional.of(Password.of("secret")),
        (_, _, _) -> {
          throw new AssertionError("only a founder runs a program");
        });
  }
}
