package io.upm.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSupportTest {
  @ParameterizedTest
  @CsvSource({
    "a:ebs b:nfs*, , a",
    "a:ebs b:ebs*, , b",
    "a:ebs b:ebs*, a, a",
    "a:ebs b:ebs, , several VolumeSnapshotClasses",
    "b:nfs*, , no VolumeSnapshotClass for the driver ebs",
    "a:ebs b:nfs, b, no VolumeSnapshotClass b for the driver ebs"
  })
  void choosesAClassOfTheVolumesDriver(String classes, String named, String expected) {
    List<VolumeSnapshotClass> all =
        Stream.of(classes.split(" ")).map(SnapshotSupportTest::parse).toList();

    switch (SnapshotSupport.choose(
        new PersistentVolumeClaim(), "ebs", all, Optional.ofNullable(named))) {
      case SnapshotSupport.Available found -> assertThat(found.className()).isEqualTo(expected);
      case SnapshotSupport.Missing missing ->
          assertThat(missing.reason())
              .contains(" " + expected)
              .hasSizeGreaterThan(expected.length());
    }
  }

  /** Parses NAME:DRIVER, with a star for a default class. */
  private static VolumeSnapshotClass parse(String text) {
    return Serialization.unmarshal(
        """
        {"metadata": {"name": "%s", "annotations": {"snapshot.storage.kubernetes.io/is-default-class": "%s"}}, "driver": "%s", "deletionPolicy": "Delete"}
        """
            .formatted(text.substring(0, 1), text.endsWith("*"), text.substring(2, 5)),
        VolumeSnapshotClass.class);
  }
}
