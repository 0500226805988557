package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.TestManifests;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PrimaryPreferenceTest {
  private static final String REPLICATION =
      """
      mode: pair
      source: {name: db-0, host: a, port: 1}
      replica:
        - {name: db-1, host: b, port: 2, isolated: false}
        - {name: db-2, host: c, port: 3, isolated: true}
      """;

  private static final String GROUP =
      """
      member: [{name: db-0, host: a}, {name: db-1, host: b}]
      primary: db-0
      """;

  @Test
  void exchangesTheSourceWithANodeOfTheList() {
    PrimaryPreference preference = preference(REPLICATION);

    assertThat(preference.preferredNode()).contains("db-0");
    assertThat(json(preference.specPreferring("db-1")))
        .isEqualTo(
            json(
                spec(
                    """
                    mode: pair
                    source: {name: db-1, host: b, port: 2}
                    replica:
                      - {name: db-0, host: a, port: 1}
                      - {name: db-2, host: c, port: 3, isolated: true}
                    """)));
  }

  @Test
  void exchangesAPrimaryThatIsANodeOfItsOwn() {
    PrimaryPreference preference = preference("{primary: {name: db-0}, standby: [{name: db-1}]}");

    assertThat(preference.preferredNode()).contains("db-0");
    assertThat(json(preference.specPreferring("db-1")))
        .isEqualTo(json(spec("{primary: {name: db-1}, standby: [{name: db-0}]}")));
  }

  @Test
  void changesNothingForTheOneThatIsPreferred() {
    assertThat(json(preference(REPLICATION).specPreferring("db-0")))
        .isEqualTo(json(spec(REPLICATION)));
  }

  @Test
  void prefersNobodyWhoIsFencedOrUnknown() {
    assertThat(preference(REPLICATION).specPreferring("db-2")).isEmpty();
    assertThat(preference(REPLICATION).specPreferring("db-3")).isEmpty();
    assertThat(preference(GROUP).specPreferring("db-3")).isEmpty();
  }

  @Test
  void namesThePrimaryAndAsksForItAtThePresentEpoch() {
    assertThat(preference(GROUP).preferredNode()).contains("db-0");
    assertThat(json(preference(GROUP).specPreferring("db-1")))
        .isEqualTo(
            json(
                spec(
                    """
                    member: [{name: db-0, host: a}, {name: db-1, host: b}]
                    primary: db-1
                    promotion: {to: db-1, epoch: 7, acceptDataLoss: false}
                    """)));
  }

  @Test
  void leavesAKindAloneThatAcceptsNoPreference() {
    PrimaryPreference shards = preference("members: {a: [{name: db-0}, {name: db-1}]}");
    PrimaryPreference quorum = preference("members: [{name: db-0}, {name: db-1}]");

    assertThat(shards.preferredNode()).isEmpty();
    assertThat(shards.specPreferring("db-1")).isEmpty();
    assertThat(quorum.preferredNode()).isEmpty();
    assertThat(quorum.specPreferring("db-1")).isEmpty();
  }

  private static PrimaryPreference preference(String spec) {
    return new PrimaryPreference(spec(spec).orElseThrow(), 7);
  }

  @SuppressWarnings("unchecked")
  private static Optional<Map<String, Object>> spec(String yaml) {
    return Optional.of(
        TestManifests.SERIALIZATION.convertValue(TestManifests.tree(yaml), Map.class));
  }

  /** Converts the spec to JSON, so that numbers compare equal regardless of their Java type. */
  private static JsonNode json(Optional<Map<String, Object>> spec) {
    return StatusDocument.of(spec.orElseThrow());
  }
}
