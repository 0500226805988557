package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.support.Assignments;
import io.upm.cli.support.Quantities;
import io.upm.operations.planner.KnownEngine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class InputTest {
  @ParameterizedTest
  @CsvSource({
    "10Gi,10Gi",
    "10GB,10Gi",
    "10 gib,10Gi",
    "10g,10Gi",
    "10G,10G",
    "512mb,512Mi",
    "512m,512Mi",
    "1.5Ti,1.5Ti"
  })
  void sizesAreReadAsPeopleTypeThem(String typed, String quantity) {
    assertThat(new Quantities.Size().convert(typed)).isEqualTo(quantity);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10", "10k", "0Gi", "-1Gi", "lots", ""})
  void otherSizesAreRefused(String typed) {
    assertThatThrownBy(() -> new Quantities.Size().convert(typed))
        .hasMessageContaining("is not a valid size");
  }

  @Test
  void cpuIsCoresOrMillicores() {
    assertThat(new Quantities.Cpu().convert("500 M")).isEqualTo("500m");
    assertThatThrownBy(() -> new Quantities.Cpu().convert("500"))
        .hasMessageContaining("write 500m");
    assertThatThrownBy(() -> new Quantities.Cpu().convert("0")).hasMessageContaining("such as 2");
  }

  @Test
  void dotsNestAndValuesStayText() {
    assertThat(Assignments.nested(List.of("a.b=1=2", "a.c\\.d=010", "list=[\"x\"]")))
        .hasToString("{\"a\":{\"b\":\"1=2\",\"c.d\":\"010\"},\"list\":[\"x\"]}");
    assertThatThrownBy(() -> Assignments.nested(List.of("a=1", "a.b=2")))
        .hasMessageContaining("already has a value");
    assertThatThrownBy(() -> Assignments.flat(List.of("a"))).hasMessageContaining("NAME=VALUE");
  }

  @Test
  void theManifestHasOnlyWhatWasAskedFor() {
    var options =
        CommandLine.populateCommand(
            new SetOptions(),
            "--version",
            "17.10",
            "--mode",
            "Sync",
            "--cpu",
            "2",
            "-p",
            "flag=on");
    var facts =
        Optional.of(
            KnownEngine.of(
                Serialization.unmarshal(
                    "spec: {modes: [{name: sync, minimumUnits: 2, topologyKind: ToyGroup}], defaults: {memory: 1024Mi, cpu: 100m}}",
                    JsonNode.class)));

    assertThat(Manifest.unitSet("db", options.databaseSpec("toy", facts)).yaml(Optional.empty()))
        .isEqualTo(
            """
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: UnitSet
            metadata:
              name: db
            spec:
              type: toy
              version: '17.10'
              units: 2
              storageSize: 10Gi
              topology:
                mode: sync
              resources:
                requests:
                  cpu: '2'
                  memory: 1024Mi
                limits:
                  memory: 1024Mi
              parameters:
                flag: 'on'
            """);
  }

  @Test
  void aDatabaseKeepsItsNameInTheEngine() {
    Manifest manifest = Manifest.database("db", "My_App", "app");

    assertThat(manifest.name()).isEqualTo("db-my-app");
    assertThat(manifest.spec().path("name").asText()).isEqualTo("My_App");
  }
}
