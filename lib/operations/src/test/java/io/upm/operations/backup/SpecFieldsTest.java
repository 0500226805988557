package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.UnitSetSpec;
import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecFieldsTest {
  @Test
  void classifiesEachFieldExactlyOnce() {
    assertThat(Stream.of(SpecFields.values()).flatMap(group -> group.names().stream()))
        .as("Add each new field of UnitSetSpec to SpecFields.")
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(UnitSetSpec.class.getRecordComponents())
                .map(RecordComponent::getName)
                .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "COPY, image networkPolicy",
    "REPLACEMENT, image backup networkPolicy deletionProtection",
    "MOVE, image backup networkPolicy deletionProtection secret ofALaterRelease",
    "MOVE_TEST, image networkPolicy ofALaterRelease",
    "TEST_RESTORE, image networkPolicy secret"
  })
  void keepsWhatThePurposeNeeds(SpecFields.Purpose purpose, String kept) {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    Stream.of(
            "image backup networkPolicy deletionProtection secret standbyOf ofALaterRelease"
                .split(" ", -1))
        .forEach(spec::putObject);

    assertThat(SpecFields.keptBy(purpose, spec).propertyStream().map(Map.Entry::getKey))
        .containsExactly(kept.split(" ", -1));
  }

  @Test
  void cloneGetsNoCredentials() throws Exception {
    JsonNode spec =
        new JsonMapper()
            .readTree(
                """
                {"serviceAccountName": "backups", "secret": {"name": "own"},
                 "env": [{"name": "TZ", "value": "UTC"}, {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "api", "key": "token"}}}],
                 "extraVolume": [{"volume": {"secret": {"secretName": "ldap"}}}, {"volume": {"projected": {}}}],
                 "parameters": {"work_mem": "8MB", "init_sql": "SELECT 1", "pg_hba": "ldapbindpasswd=${secret:ldap}"}}
                """);

    assertThat(SpecFields.keptBy(SpecFields.Purpose.CLONE, spec))
        .hasToString(
            "{\"env\":[{\"name\":\"TZ\",\"value\":\"UTC\"}],\"parameters\":{\"work_mem\":\"8MB\"}}");
  }

  @Test
  void aCopyLosesTheArchiveAndKeepsVariablesWithSimilarNames() {
    ObjectNode spec = JsonNodeFactory.instance.objectNode();
    Stream.of("WAL_DESTINATION", "KAFKA_ARCHIVE_SECRET_MOUNT", "APP_ARCHIVE_DAYS", "WAL_MONITOR")
        .forEach(name -> spec.withArrayProperty("env").addObject().put("name", name));

    assertThat(SpecFields.keptBy(SpecFields.Purpose.COPY, spec).findValuesAsText("name"))
        .containsExactly("APP_ARCHIVE_DAYS", "WAL_MONITOR");
  }
}
