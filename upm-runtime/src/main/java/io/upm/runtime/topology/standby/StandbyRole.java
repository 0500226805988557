package io.upm.runtime.topology.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.ConditionTypes;
import io.upm.api.StandbyReasons;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyCondition;
import java.time.Duration;
import java.util.Optional;

/**
 * What a UnitSet needs to know about its topology's role among clusters.
 *
 * @param epoch rises with each promotion and handover
 */
public record StandbyRole(boolean isStandby, long epoch, Optional<TopologyCondition> condition) {
  public static final Duration FIRST_BACKUP_DELAY = Duration.ofSeconds(45);
  public static final StandbyRole NONE = new StandbyRole(false, 0, Optional.empty());

  /** Reads the role from a topology object's status. The condition may lag behind the memory. */
  public static StandbyRole of(Memory memory, JsonNode status) {
    var state = new StandbyMemory(memory);
    Optional<TopologyCondition> reported =
        status
            .path("conditions")
            .valueStream()
            .filter(one -> one.path("type").asText().equals(ConditionTypes.STANDBY))
            .findFirst()
            .map(one ->
                new TopologyCondition(
                    ConditionTypes.STANDBY,
                    one.path("status").asText().equals("True"),
                    one.path("reason").asText(),
                    one.path("message").asText()));
    return new StandbyRole(
        state.isStandby(),
        state.epoch(),
        state.isStandby()
            ? reported
                .filter(TopologyCondition::status)
                .or(() ->
                    Optional.of(
                        new TopologyCondition(
                            ConditionTypes.STANDBY,
                            true,
                            StandbyReasons.FOLLOWING,
                            "This set is a standby.")))
            : reported);
  }
}
