package io.upm.runtime.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.upm.api.Unit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeanSerializationTest {
  private static final String EVENT = "{\"type\": \"%s\", \"object\": %s}";

  private final KubernetesSerialization lean = new LeanSerialization(new ObjectMapper());

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      delimiter = '|',
      textBlock =
          """
          v1                                 | Pod       | ADDED
          v1                                 | Namespace | MODIFIED
          upm.syntropycloud.io/v1alpha2      | Unit      | DELETED
          upm.syntropycloud.io/v1alpha1      | AnyKind   | BOOKMARK
          """)
  void readsWhatTheClientReads(String version, String kind, String type) {
    String object =
        """
        {"kind": "%s", "apiVersion": "%s", "metadata": {"name": "db-0", "resourceVersion": "7"}}\
        """
            .formatted(kind, version);

    WatchEvent event = lean.unmarshal(EVENT.formatted(type, object), WatchEvent.class);
    WatchEvent plain =
        new KubernetesSerialization().unmarshal(EVENT.formatted(type, object), WatchEvent.class);

    assertThat(event.getType()).isEqualTo(type);
    assertThat(lean.convertValue(event.getObject(), GenericKubernetesResource.class))
        .isEqualTo(lean.convertValue(plain.getObject(), GenericKubernetesResource.class));
  }

  @Test
  void makesTheObjectAtOnceWhereverItSaysWhatItIs() {
    assertThat(object("{\"metadata\": {}, \"apiVersion\": \"v1\", \"kind\": \"Pod\"}"))
        .isInstanceOf(Pod.class);
    assertThat(object("{\"apiVersion\": \"upm.syntropycloud.io/v1alpha2\", \"kind\": \"Unit\"}"))
        .isInstanceOf(Unit.class);
  }

  @Test
  void reportsWhyAWatchEnds() {
    assertThat(object("{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"code\": 410}"))
        .isInstanceOfSatisfying(
            Status.class, status -> assertThat(status.getCode()).isEqualTo(410));
  }

  private Object object(String json) {
    return lean.unmarshal(EVENT.formatted("ADDED", json), WatchEvent.class).getObject();
  }
}
