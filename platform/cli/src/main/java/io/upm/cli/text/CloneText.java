package io.upm.cli.text;

import io.upm.api.BindingStatus;
import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus;
import io.upm.api.Names;
import io.upm.cli.text.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Formats Clones. */
public final class CloneText {
  private CloneText() {}

  /** Returns a table, and then a line for each failure. */
  public static List<String> list(List<Clone> clones) {
    var table =
        new Table(
            Column.of("NAME"),
            Column.of("SOURCE"),
            Column.of("PHASE"),
            Column.of("DATA"),
            Column.of("MASKED"),
            Column.of("EXPIRES"),
            Column.of("NEXT REFRESH"));
    var failures = new ArrayList<String>();
    for (Clone clone : clones) {
      Optional<CloneStatus> status = Optional.ofNullable(clone.getStatus());
      Optional<CloneStatus.CopiedData> data = status.map(CloneStatus::data);
      String name = clone.getMetadata().getName();
      table.row(
          name,
          (clone.crossesNamespaces() ? clone.sourceNamespace() + "/" : "")
              + clone.getSpec().unitSet(),
          status.map(one -> one.phase().name().toLowerCase(Locale.ROOT)).orElse(""),
          data.map(CloneStatus.CopiedData::time).orElse(""),
          data.map(one -> one.masked() ? "yes" : "no").orElse(""),
          status.map(CloneStatus::expiryTime).orElse(""),
          status.map(CloneStatus::nextRefreshTime).orElse(""));
      status
          .filter(CloneStatus::hasFailed)
          .ifPresent(one -> failures.add(name + ": " + one.message()));
    }
    return Stream.concat(table.lines(Integer.MAX_VALUE).stream(), failures.stream()).toList();
  }

  /** Describes a clone that is ready. */
  public static List<String> result(Clone clone) {
    CloneStatus status = clone.getStatus();
    CloneStatus.CopiedData data = Objects.requireNonNull(status.data());
    String name = clone.getMetadata().getName();
    var lines =
        new ArrayList<>(
            List.of(
                "Clone %s is ready%s. %s"
                    .formatted(
                        name,
                        data.method() == CloneSpec.Method.SNAPSHOT ? ", from a snapshot" : "",
                        status.message())));
    Optional.ofNullable(data.note()).ifPresent(lines::add);
    lines.add(
        Optional.ofNullable(status.expiryTime())
            .map("It expires at %s."::formatted)
            .orElse("It doesn't expire."));
    Optional.ofNullable(status.nextRefreshTime())
        .map("Its next refresh is at %s."::formatted)
        .ifPresent(lines::add);
    lines.add(
        "Each declared user has a connection Secret too, which upm status %s lists."
            .formatted(name));
    lines.add(
        "The Secret %s has its address and password. To connect, run: upm connect %s -n %s"
            .formatted(
                Optional.ofNullable(status.binding())
                    .map(BindingStatus::name)
                    .orElse(Names.adminConnectionSecret(name)),
                name,
                clone.getMetadata().getNamespace()));
    return lines;
  }
}
