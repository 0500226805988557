package io.upm.testkit.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** Takes encrypted backups into the scenarios' bucket, and restores them into new sets. */
final class ScenarioBackups {
  private final ScenarioRun run;
  private final BackupBucket bucket;
  private final String secret;

  /**
   * {@code secret} names the bucket's Secret, and also the BackupSchedule that the backups belong
   * to.
   */
  ScenarioBackups(ScenarioRun run, String secret) throws IOException {
    this.run = run;
    this.bucket = run.engine.bucket();
    this.secret = secret;
    useKeys(Map.of("encryptionKey", key('a')));
  }

  static String key(char seed) {
    return Base64.getEncoder().encodeToString(String.valueOf(seed).repeat(32).getBytes(UTF_8));
  }

  void useKeys(Map<String, String> encryptionKeys) {
    var values = new HashMap<>(encryptionKeys);
    values.putAll(Map.of("accessKey", bucket.accessKey(), "secretKey", bucket.secretKey()));
    run.namespace.apply("Secret", secret, Map.of("stringData", values));
  }

  /** Gives a set that doesn't exist yet the engine's default backups and log archiving. */
  void turnOnFor(ScenarioSet set) {
    run.namespace.apply(
        "BackupStore",
        secret,
        Map.of(
            "spec",
            Map.of(
                "bucket",
                bucket.bucket(),
                "prefix",
                "scenarios",
                "endpoint",
                bucket.endpoint(),
                "encryption",
                "AES256",
                "secretRef",
                Map.of("name", secret))));
    set.manifest.setField("backup", Map.of("store", secret));
  }

  /** Returns the unit that the backup was taken from. */
  String take(ScenarioSet set, String name) {
    JsonNode status = attempt(set, name);
    assertThat(status.path("phase").asText()).as("%s", status).isEqualTo("Succeeded");
    return status.path("unit").asText();
  }

  JsonNode attempt(ScenarioSet set, String name) {
    run.namespace.apply(
        "Backup",
        name,
        Map.of(
            "metadata",
            Map.of("labels", Map.of("upm.io/backup-schedule", secret)),
            "spec",
            spec(set)));
    return run.namespace.awaitEnd("Backup", name);
  }

  /**
   * Creates a schedule that takes no backups itself, and applies its retention to those taken so
   * far.
   */
  void keepOnlyLast(ScenarioSet set) {
    run.namespace.apply(
        "BackupSchedule",
        secret,
        Map.of(
            "spec",
            Map.of(
                "schedule",
                "@yearly",
                "suspend",
                true,
                "retention",
                Map.of("keepLast", 1),
                "backup",
                spec(set))));
  }

  /**
   * Creates {@code target} from a backup, which must hold all that {@code source} has acknowledged.
   */
  static void startRestore(String backup, ScenarioSet source, ScenarioSet target) {
    target.manifest.setField("restoreFrom", Map.of("backup", backup));
    target.acknowledged.addAll(source.acknowledged);
    target.create();
  }

  private Map<String, Object> spec(ScenarioSet set) {
    return Map.of(
        "unitSet",
        set.name(),
        "type",
        set.type(),
        "action",
        run.engine.backupAction().require(),
        "secretRef",
        Map.of("name", secret),
        "parameters",
        Map.of(
            "destination",
            "s3://%s/scenarios/".formatted(bucket.bucket()),
            "endpoint",
            bucket.endpoint(),
            "encryption",
            "AES256"));
  }
}
