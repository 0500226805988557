package io.upm.acceptance.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.acceptance.node.support.Release;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStore;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.EngineResource;
import io.upm.api.FailoverRecord;
import io.upm.api.GrpcCall;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.Recovery;
import io.upm.api.SharedPodTemplate;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads each release's objects with the current types, and without the module that would hide an
 * unknown field. The plugins' kinds have no types here, and {@code ReleasedResourcesIT} covers
 * them.
 */
class ReleasedResourcesTest {
  private static final JsonMapper JSON = new JsonMapper();
  private static final KubernetesSerialization STRICT = new KubernetesSerialization();
  private static final Map<String, Class<?>> TYPES =
      Stream.<Class<?>>of(
              Backup.class,
              BackupSchedule.class,
              BackupStore.class,
              Database.class,
              DatabaseUser.class,
              EngineResource.class,
              FailoverRecord.class,
              GrpcCall.class,
              Plugin.class,
              Project.class,
              Recovery.class,
              SharedPodTemplate.class,
              Unit.class,
              UnitSet.class)
          .collect(Collectors.toMap(HasMetadata::getKind, type -> type));

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void noValueIsLostByReadingAndWriting(Release release) throws IOException {
    var lost = new ArrayList<String>();
    for (var file : release.read("resources.zip").entrySet()) {
      JsonNode stored = JSON.readTree(file.getValue());
      Class<?> type = TYPES.get(stored.path("kind").asText());
      if (type != null) {
        JsonNode written = JSON.readTree(STRICT.asJson(STRICT.unmarshal(stored.toString(), type)));
        collectLost(file.getKey(), stored, written, lost);
      }
    }

    assertThat(lost).isEmpty();
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void aSetAndItsBackupHaveTheRecordedValues(Release release) throws IOException {
    Map<String, byte[]> files = release.read("resources.zip");
    UnitSet set = read(files, "default/UnitSet/mysql.json", UnitSet.class);
    List<Backup> backups =
        files.keySet().stream()
            .filter(path -> path.startsWith("default/Backup/redis-backup"))
            .map(path -> read(files, path, Backup.class))
            .toList();

    assertThat(set.getSpec().type()).isEqualTo("mysql");
    assertThat(set.getSpec().units()).isEqualTo(1);
    assertThat(set.getStatus().readyUnits()).isEqualTo(1);
    assertThat(backups).hasSize(1);
    assertThat(backups.getFirst().getStatus().location())
        .startsWith("s3://backups/%s/default/redis/".formatted(release.prefixOf("s3")));
  }

  private static <T> T read(Map<String, byte[]> files, String path, Class<T> type) {
    return STRICT.unmarshal(new String(requireNonNull(files.get(path), path), UTF_8), type);
  }

  private static void collectLost(
      String path, JsonNode stored, JsonNode written, List<String> lost) {
    if (stored.isObject()) {
      stored.forEachEntry(
          (name, value) -> collectLost(path + "/" + name, value, written.path(name), lost));
    } else if (stored.isArray()) {
      for (int index = 0; index < stored.size(); index++) {
        collectLost(path + "/" + index, stored.get(index), written.path(index), lost);
      }
    } else if (!stored.equals(written)) {
      lost.add("%s: %s became %s".formatted(path, stored, written));
    }
  }
}
