package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs schemathesis, whose path is in {@code UPM_SCHEMATHESIS}, against a hub on the recorded
 * cluster. No generated request may get a 5xx, or a response that {@code openapi.yaml} forbids.
 */
class ApiFuzzIT {
  /** The paths name existing objects, so that requests get past the first lookup. */
  private static final String CONFIGURATION =
      """
      headers = { Authorization = "Bearer ${UPM_TOKEN}", X-Requested-With = "schemathesis" }

      [parameters]
      "path.cluster" = "local"
      "path.project" = "shop"
      "path.name" = "orders"
      "path.unit" = "orders-1"
      "path.user" = "vera"
      "path.group" = "dba"
      "query.follow" = "false"
      # The run registers clusters that never join, and 503 is the right answer for those.
      [[operations]]
      include-path-regex = "/(move|switchover)$"
      checks.not_a_server_error.expected-statuses = ["2xx", "3xx", "4xx", "503"]
      """;

  @Test
  void answersGeneratedRequestsWithinTheContract(@TempDir Path folder) throws Exception {
    String program = System.getenv().getOrDefault("UPM_SCHEMATHESIS", "");
    assumeFalse(program.isEmpty(), "UPM_SCHEMATHESIS names no program");
    Files.writeString(folder.resolve("schemathesis.toml"), CONFIGURATION);
    try (RecordedCluster cluster = RecordedCluster.open();
        RecordedHub hub = RecordedHub.start(cluster, folder)) {
      String token =
          hub.as("admin").post("/me/tokens", Map.of("name", "fuzz")).ok().path("secret").asText();
      var command =
          new ProcessBuilder(
              program,
              "run",
              Path.of("src/main/resources/openapi.yaml").toAbsolutePath().toString(),
              "--url=" + hub.anonymous().origin() + "/api/v1",
              "--checks=not_a_server_error,status_code_conformance,content_type_conformance,"
                  + "response_schema_conformance",
              "--phases=" + System.getProperty("upm.fuzz.phases", "coverage,fuzzing"),
              "--seed=" + Long.getLong("upm.fuzz.seed", 43),
              "--max-examples=" + Integer.getInteger("upm.fuzz.examples", 15),
              // The stream never ends, and the other one could revoke this token.
              "--exclude-operation-id=stream",
              "--exclude-operation-id=revokeToken",
              // The contract calls YAML a string, and schemathesis parses it before it compares.
              "--exclude-operation-id=getOpenApi",
              "--generation-with-security-parameters=false",
              "--generation-database=none",
              "--max-redirects=0",
              "--suppress-health-check=all",
              "--continue-on-failure",
              "--no-shrink",
              "--no-color");
      command.directory(folder.toFile());
      command.environment().putAll(Map.of("UPM_TOKEN", token, "no_proxy", "127.0.0.1"));

      var run = TestProgram.run(command, Duration.ofMinutes(15));

      assertThat(run.exitCode()).as(run.output()).isZero();
      // Otherwise the run would have tested nothing but the login. It may have ended the session.
      HubTestClient fuzzer = hub.anonymous().withToken(token);
      assertThat(fuzzer.get("/audit/verify").ok().path("intact").asBoolean()).isTrue();
      assertThat(fuzzer.get("/audit?filter=project:shop").each("via")).contains("token:fuzz");
    }
  }
}
