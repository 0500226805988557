package io.upm.plugin.elasticsearch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InternalIndicesTest {
  private static final String OLD = ".ds-ilm-history-7-2026.01.01-000001";
  private static final String NEW = ".ds-ilm-history-7-2026.02.02-000001";
  private static final Map<String, String> ALL = Map.of("indices", "*");

  @Test
  void excludesAnExistingStreamByAPatternAndItsIndicesByName() {
    assertThat(InternalIndices.exclusions(ALL, cluster(NEW, NEW), snapshotWith("orders")))
        .containsExactly(OLD, "ilm-history-7*");
  }

  @Test
  void patternSparesAnIndexWhoseNameBeginsLikeTheStreams() {
    assertThat(
            InternalIndices.exclusions(ALL, cluster(OLD, OLD), snapshotWith("ilm-history-7-copy")))
        .containsExactly(OLD, "ilm-history-*7");
  }

  @Test
  void restoresTheClosedIndexOfAFailedAttemptAgain() {
    assertThat(InternalIndices.exclusions(ALL, cluster("orders", OLD), snapshotWith("orders")))
        .containsExactly("ilm-history-7*");
  }

  @Test
  void excludesNothingThatIsRenamed() {
    var request = Map.of("indices", "*", "rename_pattern", "(.+)", "rename_replacement", "old-$1");

    assertThat(InternalIndices.exclusions(request, cluster(OLD, OLD), snapshotWith("orders")))
        .isEmpty();
  }

  private static JsonValue cluster(String openIndex, String backingIndex) {
    return JsonValue.parse(
        "{indices: [{name: '%s'}], data_streams: [{name: 'ilm-history-7', backing_indices: ['%s']}]}"
            .formatted(openIndex, backingIndex));
  }

  private static JsonValue snapshotWith(String index) {
    return JsonValue.parse(
        "{indices: ['%s', '%s'], data_streams: ['ilm-history-7']}".formatted(OLD, index));
  }
}
