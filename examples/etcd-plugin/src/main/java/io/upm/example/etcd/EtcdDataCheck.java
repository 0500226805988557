package io.upm.example.etcd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.CheckDescriptor;
import jakarta.validation.constraints.PositiveOrZero;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The action {@code check-data}, which UPM runs after a test restore of a backup. */
final class EtcdDataCheck implements AgentAction<EtcdDataCheck.Parameters> {
  /** UPM fills in the value of the same name from the backup's result. */
  record Parameters(
      @JsonPropertyDescription("The minimum revision that the server must have.") @PositiveOrZero
          Optional<Long> revision) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "check-data", Parameters.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Checks that the server has the revision of a backup, and counts its keys.";
  }

  @Override
  public Optional<CheckDescriptor> check() {
    return Optional.of(new CheckDescriptor(Set.of(EtcdBackup.NAME)));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    var api =
        new EtcdApi(context.instance().identity().host(), EtcdFiles.clientPort(context.instance()));
    // A zero byte, in base64, as both ends of a range selects all keys.
    JsonNode answer =
        FileWork.get(
            "the keys can't be counted",
            () ->
                api.post(
                    "/v3/kv/range",
                    Map.of("key", "AA==", "range_end", "AA==", "count_only", true)));
    long revision = answer.at("/header/revision").asLong();
    long expected = parameters.revision().orElse(0L);
    if (revision < expected) {
      throw PluginException.user(
          "the server has revision %d, but the backup has %d".formatted(revision, expected));
    }
    String keys = answer.path("count").asText("0");
    return new ActionResult(
        "the server has %s keys at revision %d".formatted(keys, revision), Map.of("keys", keys));
  }
}
