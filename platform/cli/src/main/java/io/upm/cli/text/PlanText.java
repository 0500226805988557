package io.upm.cli.text;

import io.upm.cli.text.Table.Column;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.FieldChange;
import io.upm.operations.plan.PlanView.FileChange;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.UnitPlan;
import io.upm.operations.plan.PlanView.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Renders a {@link PlanView} as text. */
public final class PlanText {
  private final Style style;
  private final List<String> lines = new ArrayList<>();

  private PlanText(Style style) {
    this.style = style;
  }

  public static String render(PlanView view, Style style) {
    return view.objects().stream()
        .map(object -> new PlanText(style).render(object))
        .collect(Collectors.joining("\n"));
  }

  private String render(ObjectPlan object) {
    lines.add(
        "%s %s%s: %s"
            .formatted(
                object.kind(),
                style.bold(object.name()),
                object.namespace().isEmpty() ? "" : " in " + object.namespace(),
                headline(object)));
    object.problems().forEach(problem -> lines.add("  " + style.bad(problem)));
    if (object.verb() == Verb.CHANGE) {
      section("Fields:", object.fields().stream().map(PlanText::field).toList());
    }
    section("Pods:", units(object.units()));
    section("Other effects:", object.notes());
    for (FileChange file : object.files()) {
      section(
          "Configuration %s of %s:".formatted(file.file(), String.join(", ", file.units())),
          file.lines().stream().map(this::configLine).toList());
    }
    return String.join("\n", lines) + "\n";
  }

  private String headline(ObjectPlan object) {
    if (!object.problems().isEmpty()) {
      return style.bad("can't be applied");
    }
    return switch (object.verb()) {
      case CREATE -> "would be created";
      case CHANGE -> "would change";
      case DELETE -> "would be deleted";
      case NOTHING -> style.good("nothing would change");
    };
  }

  private void section(String title, List<String> entries) {
    if (!entries.isEmpty()) {
      lines.add("");
      lines.add("  " + title);
      entries.forEach(entry -> lines.add("    " + entry));
    }
  }

  private static String field(FieldChange change) {
    return "%s: %s -> %s"
        .formatted(change.path(), valueOrNotSet(change.before()), valueOrNotSet(change.after()));
  }

  private static String valueOrNotSet(String value) {
    return value.isEmpty() ? "(not set)" : value;
  }

  private List<String> units(List<UnitPlan> units) {
    if (units.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.of("POD"), Column.of("ACTION"), Column.of("ORDER"), Column.flexible("REASON"));
    for (UnitPlan unit : units) {
      table.row(
          unit.name(),
          actionText(unit),
          unit.turn() == 0 ? "" : String.valueOf(unit.turn()),
          unit.why());
    }
    return table.lines(StatusText.WIDTH - 4);
  }

  private static String actionText(UnitPlan unit) {
    return switch (unit.fate()) {
      case MADE -> "create";
      case REPLACED -> "replace";
      case RESIZED -> "resize in place";
      case KEPT -> "keep";
      case HELD_BACK -> "wait";
      case REMOVED -> "remove";
    };
  }

  private String configLine(String line) {
    return line.startsWith("+") ? style.good(line) : style.bad(line);
  }
}
