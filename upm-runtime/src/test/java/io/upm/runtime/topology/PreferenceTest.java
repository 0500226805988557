package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.TestManifests;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PreferenceTest {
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
    Preference preference = preference(REPLICATION);

    assertThat(preference.node()).contains("db-0");
    assertThat(json(preference.of("db-1")))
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
    Preference preference = preference("{primary: {name: db-0}, standby: [{name: db-1}]}");

    assertThat(preference.node()).contains("db-0");
    assertThat(json(preference.of("db-1")))
        .isEqualTo(json(spec("{primary: {name: db-1}, standby: [{name: db-0}]}")));
  }

  @Test
  void changesNothingForTheOneThatIsPreferred() {
    assertThat(json(preference(REPLICATION).of("db-0"))).isEqualTo(json(spec(REPLICATION)));
  }

  @Test
  void prefersNobodyWhoIsFencedOrUnknown() {
    assertThat(preference(REPLICATION).of("db-2")).isEmpty();
    assertThat(preference(REPLICATION).of("db-3")).isEmpty();
    assertThat(preference(GROUP).of("db-3")).isEmpty();
  }

  @Test
  void namesThePrimaryAndAsksForItAtThePresentEpoch() {
    assertThat(preference(GROUP).node()).contains("db-0");
    assertThat(json(preference(GROUP).of("db-1")))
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
  void leavesAKindAloneThatCannotBeTold() {
    Preference shards = preference("members: {a: [{name: db-0}, {name: db-1}]}");
    Preference quorum = preference("members: [{name: db-0}, {name: db-1}]");

    assertThat(shards.node()).isEmpty();
    assertThat(shards.of("db-1")).isEmpty();
    assertThat(quorum.node()).isEmpty();
    assertThat(quorum.of("db-1")).isEmpty();
  }

  private static Preference preference(String spec) {
    return new Preference(spec(spec).orElseThrow(), 7);
  }

  @SuppressWarnings("unchecked")
  private static Optional<Map<String, Object>> spec(String yaml) {
    return Optional.of(
        TestManifests.SERIALIZATION.convertValue(TestManifests.tree(yaml), Map.class));
  }

  /** Numbers are the same whatever type they have. */
  private static JsonNode json(Optional<Map<String, Object>> spec) {
    return StatusDocument.of(spec.orElseThrow());
  }
}
