package io.upm.cli.text;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.cli.text.Table.Column;
import io.upm.operations.DurationText;
import io.upm.operations.Fields;
import io.upm.operations.advice.CommandHints;
import io.upm.operations.advice.ProblemFinder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders a topology as text: the roles, the operation in progress, and the history. */
public final class TopologyText {
  private final GenericKubernetesResource topology;
  private final List<FailoverRecord> records;
  private final Instant now;

  private TopologyText(
      GenericKubernetesResource topology, List<FailoverRecord> records, Instant now) {
    this.topology = topology;
    this.records = records;
    this.now = now;
  }

  /**
   * @param records the FailoverRecords, newest first
   */
  public static List<String> render(
      GenericKubernetesResource topology, List<FailoverRecord> records, Instant now) {
    return new TopologyText(topology, records, now).render();
  }

  /** Returns the condition Paused if it is true. The runtime then only observes the topology. */
  public static Optional<Condition> paused(GenericKubernetesResource topology) {
    return Fields.conditions(topology).stream()
        .filter(
            one -> one.getType().equals(ConditionTypes.PAUSED) && one.getStatus().equals("True"))
        .findFirst();
  }

  private List<String> render() {
    var lines = new ArrayList<String>();
    lines.add(
        "%s %s  %s, epoch %s"
            .formatted(
                topology.getKind(),
                topology.getMetadata().getName(),
                Boolean.TRUE.equals(Fields.at(topology, "status", "ready")) ? "Ready" : "not Ready",
                status("epoch").isEmpty() ? "0" : status("epoch")));
    String message = status("message");
    if (!message.isEmpty()) {
      lines.add(message);
    }
    Conditions.find(Fields.conditions(topology), ConditionTypes.STANDBY)
        .ifPresent(role -> lines.add("%s: %s".formatted(role.getReason(), role.getMessage())));
    lines.add("");
    lines.addAll(nodes());
    lines.addAll(inProgress());
    lines.addAll(history());
    return lines;
  }

  private List<String> nodes() {
    var table =
        new Table(
            Column.of("UNIT"),
            Column.of("ROLE"),
            Column.of("SINCE"),
            Column.of("STATUS"),
            Column.of("LAG"),
            Column.of("PROBLEM"));
    Fields.entries(Fields.at(topology, "status", "topology"))
        .forEach((name, node) ->
            table.row(
                name,
                Fields.text(node.get("role")),
                roleSince(name),
                Fields.text(node.get("status")),
                node.get("lagSeconds") == null ? "" : node.get("lagSeconds") + " s",
                Fields.text(node.get("problem"))));
    return table.lines(Integer.MAX_VALUE);
  }

  /**
   * Returns how long a node has had its role. This is only known if a FailoverRecord mentions the
   * node.
   */
  private String roleSince(String node) {
    return records.stream()
        .map(FailoverRecord::getSpec)
        .filter(record -> record.result() == FailoverRecordSpec.Result.DONE)
        .filter(record -> node.equals(record.to()) || node.equals(record.from()))
        .map(FailoverRecordSpec::ended)
        .findFirst()
        .map(this::ago)
        .orElse("");
  }

  private List<String> inProgress() {
    var lines = new ArrayList<String>();
    paused(topology).ifPresent(one -> lines.add("Paused: " + one.getMessage()));
    if (Fields.at(topology, "status", "intent") instanceof Map<?, ?> intent) {
      lines.add(
          "In progress: %s to %s at epoch %s, started %s ago, deadline %s"
              .formatted(
                  intent.get("kind"),
                  intent.get("target"),
                  intent.get("epoch"),
                  ago(intent.get("began")),
                  intent.get("deadline")));
    }
    if (Fields.at(topology, "status", "waitingFor") instanceof Map<?, ?> awaited) {
      lines.add(
          "For %s, waiting until %s"
              .formatted(ago(awaited.get("since")), awaited.get("predicate")));
      lines.add(
          "  What to do: "
              + CommandHints.complete(
                  ProblemFinder.Subject.of(topology), Fields.text(awaited.get("unblock"))));
    }
    if (!lines.isEmpty()) {
      lines.addFirst("");
    }
    return lines;
  }

  private List<String> history() {
    if (records.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.of("WHEN"),
            Column.of("EPOCH"),
            Column.of("OPERATION"),
            Column.of("FROM"),
            Column.of("TO"),
            Column.of("RESULT"),
            Column.of("TOOK"),
            Column.of("MESSAGE"));
    for (FailoverRecord record : records) {
      FailoverRecordSpec spec = record.getSpec();
      table.row(
          ago(spec.began()),
          String.valueOf(spec.epoch()),
          spec.intent(),
          spec.from(),
          Fields.text(spec.to()),
          result(spec),
          spec.millis() == null ? "" : String.format(Locale.ROOT, "%.1f s", spec.millis() / 1000.0),
          spec.message() + (spec.loss() == null ? "" : "; " + spec.loss()));
    }
    var lines = new ArrayList<String>();
    lines.add("");
    lines.addAll(table.lines(Integer.MAX_VALUE));
    lines.add("");
    lines.add(
        "To see each step, run: kubectl -n %s get failoverrecord %s -o yaml"
            .formatted(
                topology.getMetadata().getNamespace(), records.getFirst().getMetadata().getName()));
    return lines;
  }

  private static String result(FailoverRecordSpec spec) {
    return switch (Objects.requireNonNullElse(spec.result(), FailoverRecordSpec.Result.UNDER_WAY)) {
      case UNDER_WAY -> "in progress";
      case DONE -> "done";
      case ABANDONED -> "abandoned";
    };
  }

  private String status(String field) {
    return Fields.text(Fields.at(topology, "status", field));
  }

  private String ago(@Nullable Object time) {
    Instant at = Fields.time(time);
    return at == null ? "" : DurationText.format(Duration.between(at, now));
  }
}
