package ${package};

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import io.upm.testkit.scenario.ScenarioSuite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The adapter for {@code upm plugin try --scenarios}. When your engine gains a feature, describe it here in place of
 * {@code notApplicable}.
 */
class KeyValueScenariosIT extends ScenarioSuite {
  /** The client runs in the Pod, so it works in clusters whose Pods this machine can't reach. */
  private static final String CLIENT =
      "alarm 10; *S = IO::Socket::INET->new('localhost:7070') or die; print S shift, qq(\\n); print scalar <S>";

  @Override
  public String displayName() {
    return "${artifactId}";
  }

  @Override
  public String manifest() throws IOException {
    return Files.readString(Path.of("examples", "unitset.yaml"));
  }

  /** The engine can't list its keys, so one key has all ids. */
  @Override
  public IdWriter openWriter(ScenarioSet set) {
    return id -> {
      if (!send(set, set.unit(0), "SET ids " + id + " " + storedIds(set, set.unit(0))).equals("OK")) {
        throw new IOException("The engine refused the write.");
      }
    };
  }

  @Override
  public Set<Long> read(ScenarioSet set, String unit) {
    return new Scanner(storedIds(set, unit)).tokens().map(Long::valueOf).collect(Collectors.toSet());
  }

  /** A server that stops closes the connection without a reply, which must not be mistaken for an empty key. */
  private static String storedIds(ScenarioSet set, String unit) {
    String reply = send(set, unit, "GET ids");
    if (!reply.equals("NONE") && !reply.startsWith("VALUE ")) {
      throw new IllegalStateException("The engine did not return the ids. Its reply was: " + reply);
    }
    return reply.replaceFirst("^(VALUE |NONE)", "");
  }

  @Override
  public Applicability<Map<String, String>> breakingParameters() {
    return Applicability.of(Map.of("max-keys", "0"));
  }

  @Override
  public Applicability<ParameterSamples> parameterSamples() {
    return Applicability.of(
        new ParameterSamples(
            Map.of("max-value-size", "4K"),
            (set, unit) -> assertThat(send(set, unit, "SET long " + "x".repeat(4097))).contains("too long"),
            List.of()));
  }

  @Override
  public void assertSafeDefaults(ScenarioSet set, String unit) {
    assertThat(send(set, unit, "GET " + "x".repeat(201))).as("keys have a maximum length").startsWith("ERROR");
  }

  @Override
  public Applicability<Replication> replication() {
    return Applicability.notApplicable("The engine doesn't replicate.");
  }

  @Override
  public Applicability<Load> heavyLoad() {
    return Applicability.notApplicable("The engine has no failover.");
  }

  @Override
  public Applicability<FileDamage> fileDamage() {
    return Applicability.notApplicable("The engine ignores damaged lines.");
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.notApplicable("The plugin has no backup.");
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.notApplicable("The engine has no databases or users.");
  }

  @Override
  public Applicability<Administrator> administrator() {
    return Applicability.notApplicable("The engine has no logins.");
  }

  @Override
  public Applicability<UnitOperation> tlsHandshake() {
    return Applicability.notApplicable("The engine has no TLS.");
  }

  @Override
  public Applicability<List<Weakening>> durabilityWeakenings() {
    return Applicability.notApplicable("The plugin reports no warnings, not even for sync: OFF.");
  }

  private static String send(ScenarioSet set, String unit, String command) {
    return set.exec(unit, "perl", "-MIO::Socket::INET", "-e", CLIENT, command).strip();
  }
}
