package io.upm.records.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.records.manifest.ManifestCheck.Outcome;
import io.upm.spi.Password;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.StoredObject;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestCheckTest {
  private static final EncryptionKey KEY = EncryptionKey.of(Password.of("A".repeat(43) + "="));
  private static final String FOLDER = "s3://b-1/p/shop/a/1/";
  private static final StoredObject OBJECT = new StoredObject("data", 3, "c", 4, "d");
  private static final BackupManifest MANIFEST =
      new BackupManifest(
          1,
          "acme",
          "1.2",
          "copy",
          "shop",
          "a",
          "a-0",
          "T1",
          "T2",
          Map.of("z", "é", "at", "7"),
          Compression.ZSTD,
          "k",
          List.of(OBJECT));

  /** Python's hmac computed this value from the description in the architecture page. */
  @Test
  void theStoredFormatStaysTheSame() {
    assertThat(signed(FOLDER).position())
        .containsEntry(
            "upm:mac",
            "v1 66687aadf862bd77 afdc9911b6bbffee3d1ed1f5c3528513955775c3488ad1034693b478711b52f9 T2 "
                + FOLDER);
  }

  @Test
  void everyFieldIsAuthenticated() throws Exception {
    for (RecordComponent field : BackupManifest.class.getRecordComponents()) {
      assertThat(check(FOLDER, changed(signed(FOLDER), field.getName())))
          .as(field.getName())
          .isEqualTo(Outcome.CHANGED);
    }
    for (RecordComponent field : StoredObject.class.getRecordComponents()) {
      assertThat(
              check(
                  FOLDER,
                  with(signed(FOLDER), "objects", List.of(changed(OBJECT, field.getName())))))
          .as(field.getName())
          .isEqualTo(Outcome.CHANGED);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "b-1/p/shop/a/1, b-1/p/shop/a/1, ORIGINAL",
    "b-1/p q//shop/a/1, b-2/shop/a/1, COPIED",
    "b-1/p/shop/a_wal/7/index/0, b-2/x/y/shop/a_wal/7/index/0, COPIED",
    "b-1/p/shop/a/1, b-1/p/shop/a/2, MOVED",
    "b-1/p/shop/a/1, b-1/p/shop/b/1, MOVED",
    "b-1/p/shop/a/1, b-1/p/workshop/a/1, MOVED",
    "b-1/p/shop/a_wal/7/gaps/1, b-1/p/shop/a_wal/7/gaps/2, MOVED",
    "b-1/p/shop/b_wal/without-backup/shop/a/1, b-1/p/shop/a/1, MOVED"
  })
  void thePathWithinTheStoreIsAuthenticated(String written, String read, Outcome expected) {
    assertThat(check("s3://" + read + "/", signed("s3://" + written + "/"))).isEqualTo(expected);
  }

  @Test
  void aMacThatAnOldPluginCarriedOverIsNeitherValidNorAForgery() throws Exception {
    String head = "s3://b-1/p/shop/a/00000000T000000Z-logs/";
    assertThat(check(head, changed(signed(head), "ended"))).isEqualTo(Outcome.UNSIGNED);
    assertThat(check(head, changed(signed(head), "position"))).isEqualTo(Outcome.CHANGED);
    assertThat(check("s3://b-1/p/shop/a_wal/7/gaps/1/", signed(FOLDER)))
        .isEqualTo(Outcome.UNSIGNED);
  }

  @Test
  void anyOneOfSeveralKeysSuffices() {
    var other = EncryptionKey.of(Password.of("E".repeat(43) + "="));
    assertThat(check(FOLDER, SignedManifests.sign(FOLDER, MANIFEST, List.of(other, KEY))))
        .isEqualTo(Outcome.ORIGINAL);
    assertThat(check(FOLDER, SignedManifests.sign(FOLDER, signed(FOLDER), List.of(other))))
        .isEqualTo(Outcome.UNKNOWN_KEY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "v1", "v1 a b c d"})
  void aMalformedMacIsAChange(String mac) throws Exception {
    assertThat(check(FOLDER, with(MANIFEST, "position", Map.of(BackupManifest.MAC, mac))))
        .isEqualTo(Outcome.CHANGED);
  }

  private static BackupManifest signed(String folder) {
    return SignedManifests.sign(folder, MANIFEST, List.of(KEY));
  }

  private static Outcome check(String folder, Object manifest) {
    return ManifestCheck.of(
            folder,
            (BackupManifest) manifest,
            id -> Optional.of(KEY).filter(key -> key.id().equals(id)))
        .outcome();
  }

  private static Object changed(Record record, String field) throws Exception {
    Object other =
        switch (record.getClass().getMethod(field).invoke(record)) {
          case Number number -> number.intValue() + 1;
          case Compression _ -> Compression.NONE;
          case List<?> _ -> List.of();
          case Map<?, ?> position -> {
            var copy = new HashMap<Object, Object>(position);
            copy.put("at", "8");
            yield copy;
          }
          case Object text -> text + "x";
        };
    return with(record, field, other);
  }

  private static Object with(Record record, String field, Object value) throws Exception {
    var values = new ArrayList<Object>();
    for (RecordComponent each : record.getClass().getRecordComponents()) {
      values.add(each.getName().equals(field) ? value : each.getAccessor().invoke(record));
    }
    return record.getClass().getConstructors()[0].newInstance(values.toArray());
  }
}
