package io.upm.cli.text;

import io.upm.cli.text.Table.Column;
import io.upm.operations.DurationText;
import io.upm.operations.SizeText;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.BackupRow;
import io.upm.operations.StatusView.CallRow;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.StatusView.DeclaredRow;
import io.upm.operations.StatusView.ServiceRow;
import io.upm.operations.StatusView.Subject;
import io.upm.operations.StatusView.UnitRow;
import io.upm.operations.StatusView.VolumeRow;
import io.upm.operations.advice.Hint;
import io.upm.operations.advice.ProblemFinder;
import io.upm.operations.advice.RepeatedProblems;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a {@link StatusView} as text. The same view, time and options always give the same text.
 */
public final class StatusText {
  private static final int MAX_LISTED = 10;

  /** The line width. It fits the important columns, and allows two windows side by side. */
  public static final int WIDTH = 120;

  /** Matches a command up to the end of its clause, or else one word. */
  private static final Pattern UNBREAKABLE =
      Pattern.compile("\\(?\\b(?:kubectl|upm|helm) (?:'[^']*+'|[^;.,:']|[.,:](?=\\S))++\\S*|\\S+");

  /**
   * @param wide whether to show all columns without truncation
   * @param now the reference time for durations
   */
  public record Options(boolean wide, Style style, Instant now) {}

  private final StatusView view;
  private final Options options;
  private final Style style;

  private StatusText(StatusView view, Options options) {
    this.view = view;
    this.options = options;
    this.style = options.style();
  }

  public static String render(StatusView view, Options options) {
    String text = new StatusText(view, options).render();
    return view.proxy() == null ? text : text + "\n" + render(view.proxy(), options);
  }

  private String render() {
    return Stream.of(
            title(),
            units(),
            services(),
            connecting(),
            topologies(),
            declared(),
            calls(),
            backups(),
            recoveryWindow(),
            pauseNotice(),
            stopNotice(),
            warnings(),
            concerns())
        .filter(part -> !part.isEmpty())
        .map(part -> String.join("\n", part) + "\n")
        .collect(Collectors.joining("\n"));
  }

  private List<String> title() {
    Subject subject = view.subject();
    String state =
        subject.wasStopped()
            ? subject.stopped()
            : subject.ready() ? style.good("Ready") : style.bad("not Ready");
    String details =
        Stream.of(
                (subject.engine() + " " + version(subject)).strip(),
                subject.mode(),
                "%d of %d units ready".formatted(subject.readyUnits(), subject.wantedUnits()))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining(", "));
    return List.of(
        "%s %s in namespace %s is %s: %s (%s)"
            .formatted(
                subject.kind(),
                style.bold(subject.name()),
                subject.namespace(),
                Severity.of(view).name().toLowerCase(Locale.ROOT),
                state,
                details));
  }

  private static String version(Subject subject) {
    String running = subject.runningVersion();
    return running.isEmpty() || running.equals(subject.version())
        ? subject.version()
        : "%s running, %s in the spec".formatted(running.replace(",", " and "), subject.version());
  }

  private List<String> units() {
    if (view.units().isEmpty()) {
      return List.of();
    }
    return options.wide() ? wideUnits() : narrowUnits();
  }

  private List<String> narrowUnits() {
    var table =
        new Table(
            Column.of("UNIT"),
            Column.of("ROLE"),
            Column.of("READY"),
            Column.of("LAG"),
            Column.flexible("POSITION"),
            Column.flexible("NODE"),
            Column.of("AGENT"),
            Column.flexible("PLUGIN"),
            Column.flexible("VOLUMES"));
    for (UnitRow unit : view.units()) {
      table.row(
          unit.name(),
          role(unit.role()),
          ready(unit),
          lag(unit),
          unit.position(),
          unit.node(),
          unit.agentVersion(),
          unit.plugin(),
          volumes(unit));
    }
    return lines(table);
  }

  private List<String> wideUnits() {
    var table =
        new Table(
            Column.of("UNIT"),
            Column.of("ROLE"),
            Column.of("READY"),
            Column.of("LAG"),
            Column.of("NODE"),
            Column.of("ADDRESS"),
            Column.of("POD RESTARTS"),
            Column.of("ENGINE STARTS"),
            Column.of("AGENT"),
            Column.of("PLUGIN"),
            Column.of("VOLUMES"),
            Column.of("POSITION"));
    for (UnitRow unit : view.units()) {
      table.row(
          unit.name(),
          role(unit.role()),
          ready(unit),
          lag(unit),
          unit.node(),
          unit.address(),
          String.valueOf(unit.restarts()),
          unit.engineStarts() == null ? "" : String.valueOf(unit.engineStarts()),
          unit.agentVersion(),
          unit.plugin(),
          volumes(unit),
          unit.position());
    }
    return lines(table);
  }

  private List<String> services() {
    List<ServiceRow> shown =
        view.services().stream()
            .filter(service -> options.wide() || service.unit().isEmpty())
            .toList();
    if (shown.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.of("SERVICE"),
            Column.of("TYPE"),
            Column.of("ADDRESS"),
            Column.flexible("ENDPOINTS"));
    for (ServiceRow service : shown) {
      table.row(
          service.name(),
          service.type(),
          options.wide() ? service.address() : service.dnsAddress(),
          service.endpoints().isEmpty() ? "none" : String.join(", ", service.endpoints()));
    }
    return lines(table);
  }

  /** A topology without a UnitSet has no Pods to connect to. */
  private List<String> connecting() {
    Subject subject = view.subject();
    return subject.engine().isEmpty() || subject.readyUnits() == 0 || subject.wasStopped()
        ? List.of()
        : ConnectText.lines(view, Optional.empty());
  }

  private List<String> topologies() {
    return view.topologies().stream()
        .filter(_ -> !view.subject().wasStopped())
        .map(topology ->
            "%s %s: %s%s"
                .formatted(
                    topology.kind(),
                    style.bold(topology.name()),
                    topology.ready() ? style.good("Ready") : style.bad("not Ready"),
                    topology.message().isEmpty() ? "" : ", " + topology.message()))
        .toList();
  }

  /**
   * Summarizes Databases and DatabaseUsers in one line, because there may be hundreds. Those that
   * aren't ready are listed as problems.
   */
  private List<String> declared() {
    if (view.declared().isEmpty() || view.subject().wasStopped()) {
      return List.of();
    }
    if (options.wide()) {
      var table = new Table(Column.of("OBJECT"), Column.of("NAME IN ENGINE"), Column.of("READY"));
      for (DeclaredRow row : view.declared()) {
        table.row(row.kind() + " " + row.name(), row.inEngine(), row.ready() ? "yes" : "no");
      }
      return lines(table);
    }
    return List.of(
        view.declared().stream()
            .collect(Collectors.groupingBy(DeclaredRow::kind, TreeMap::new, Collectors.toList()))
            .entrySet()
            .stream()
            .map(kind ->
                "%s: %d of %d ready"
                    .formatted(
                        kind.getKey(),
                        kind.getValue().stream().filter(DeclaredRow::ready).count(),
                        kind.getValue().size()))
            .collect(Collectors.joining(", ")));
  }

  private List<String> calls() {
    if (view.calls().isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.of("CALL"),
            Column.of("UNIT"),
            Column.of("ACTION"),
            Column.of("PROGRESS"),
            Column.flexible("MESSAGE"));
    List<CallRow> shown = firstOf(view.calls().stream().filter(call -> !call.running()).toList());
    List<CallRow> rows =
        view.calls().stream().filter(call -> call.running() || shown.contains(call)).toList();
    for (CallRow call : rows) {
      table.row(call.name(), call.unit(), call.action(), progress(call), call.message());
    }
    var lines = new ArrayList<>(lines(table));
    if (rows.size() < view.calls().size()) {
      lines.add(
          "More calls are pending: %d. -o wide shows all."
              .formatted(view.calls().size() - rows.size()));
    }
    return lines;
  }

  /** Hundreds of declared objects would push everything else off the screen. */
  private <T> List<T> firstOf(List<T> all) {
    return options.wide() ? all : all.stream().limit(MAX_LISTED).toList();
  }

  private String joinFirstOf(List<String> names) {
    List<String> shown = firstOf(names);
    return String.join(", ", shown)
        + (shown.size() < names.size()
            ? " and %d more".formatted(names.size() - shown.size())
            : "");
  }

  private static String progress(CallRow call) {
    Integer percent = call.percent();
    Long left = call.secondsLeft();
    return !call.running()
        ? "pending"
        : (percent == null ? "running" : percent + " %")
            + (left == null ? "" : ", " + DurationText.format(Duration.ofSeconds(left)) + " left");
  }

  private List<String> backups() {
    if (view.backups().isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.of("BACKUP"),
            Column.of("UNIT"),
            Column.of("PHASE"),
            Column.of("ENDED"),
            Column.of("SIZE"),
            Column.of("VERIFIED"),
            Column.flexible("LOCATION"));
    for (BackupRow backup : view.backups()) {
      Instant ended = backup.ended();
      Long bytes = backup.storedBytes();
      table.row(
          backup.name(),
          backup.unit(),
          backup.phase(),
          ended == null ? "" : DurationText.format(Duration.between(ended, options.now())) + " ago",
          bytes == null ? "" : SizeText.format(bytes),
          backup.verified(),
          backup.location());
    }
    return lines(table);
  }

  /**
   * A pause is intentional and not a problem, but the edits that hints suggest have no effect until
   * it ends.
   */
  private List<String> pauseNotice() {
    Subject set = view.subject();
    return set.paused()
        ? wrapped(
            "",
            Hint.RESUME.render(new ProblemFinder.Subject(set.kind(), set.namespace(), set.name())))
        : List.of();
  }

  private List<String> stopNotice() {
    Subject set = view.subject();
    if (set.wasStopped() && !set.movedTo().isEmpty()) {
      return wrapped(
          "",
          "The UnitSet was stopped in order to move it to %s. Check that database first: both must never run at the same time, unless one is a standby."
              .formatted(set.movedTo()));
    }
    // A proxy is started with its database.
    return set.wasStopped() && !set.mode().equals("proxy")
        ? wrapped(
            "",
            Hint.START_SET.render(
                new ProblemFinder.Subject(set.kind(), set.namespace(), set.name())))
        : List.of();
  }

  /** Topologies capitalize roles, and engines don't. */
  static String role(String role) {
    return role.isEmpty() ? "" : role.substring(0, 1).toUpperCase(Locale.ROOT) + role.substring(1);
  }

  private List<String> recoveryWindow() {
    RecoveryWindow window = view.recoveryWindow();
    return window == null ? List.of() : wrapped("Recovery window: ", window.describe());
  }

  private List<String> warnings() {
    return view.warnings().stream().flatMap(one -> wrapped("Warning: ", one).stream()).toList();
  }

  private List<String> concerns() {
    if (view.proxy() != null && view.subject().ready() && view.concerns().isEmpty()) {
      return List.of(style.good("The database is healthy."));
    }
    if (view.healthy()) {
      return List.of(
          view.warnings().isEmpty()
              ? style.good(
                  view.subject().mode().equals("proxy")
                      ? "The proxy is healthy."
                      : "No problems found.")
              : "No other problems found.");
    }
    var lines = new ArrayList<String>();
    if (!view.concerns().isEmpty()) {
      lines.add(style.bad("Problems:"));
    }
    List<List<Concern>> groups =
        options.wide()
            ? view.concerns().stream().map(List::of).toList()
            : RepeatedProblems.group(view.concerns());
    groups.forEach(group -> lines.addAll(problem(group)));
    return lines;
  }

  /** Describes a problem once, however many objects have it. */
  private List<String> problem(List<Concern> alike) {
    var lines = new ArrayList<>(wrapped("  ", headline(alike.getFirst())));
    List<String> others = alike.stream().skip(1).map(RepeatedProblems::nameOf).toList();
    if (!others.isEmpty()) {
      lines.addAll(wrapped("  ", "The same problem affects %s.".formatted(joinFirstOf(others))));
    }
    firstOf(alike.stream().map(Concern::advice).distinct().toList())
        .forEach(advice -> lines.addAll(wrapped("    -> ", advice)));
    return lines;
  }

  /** Returns the object, its state in parentheses, and then the description of the problem. */
  private String headline(Concern concern) {
    var state = new ArrayList<String>();
    var description = new ArrayList<String>();
    switch (concern.condition()) {
      case "" -> {}
      case Concern.WAITING -> description.add("waiting until " + concern.reason());
      default -> state.add(concern.condition() + ", reason " + concern.reason());
    }
    Instant since = concern.since();
    if (since != null) {
      state.add("for " + DurationText.format(Duration.between(since, options.now())));
    }
    Instant deadline = concern.deadline();
    if (deadline != null) {
      state.add("times out in " + DurationText.format(Duration.between(options.now(), deadline)));
    }
    if (!concern.message().isEmpty()) {
      description.add(concern.message());
    }
    return concern.about()
        + (state.isEmpty() ? "" : " (" + String.join(", ", state) + ")")
        + (description.isEmpty() ? "" : ": " + String.join(". ", description));
  }

  private List<String> wrapped(String indent, String text) {
    return wrap(indent, text, options.wide() ? Integer.MAX_VALUE : WIDTH);
  }

  /**
   * Wraps text at spaces, with a hanging indent. A command stays on one line, so that it can be
   * pasted.
   */
  static List<String> wrap(String indent, String text, int columns) {
    int width = columns - indent.length();
    var lines = new ArrayList<String>();
    var line = new StringBuilder();
    Matcher words = UNBREAKABLE.matcher(text.strip().replaceAll("\\s+", " "));
    while (words.find()) {
      String word = words.group();
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    var indented = new ArrayList<String>();
    for (String each : lines) {
      indented.add((indented.isEmpty() ? indent : " ".repeat(indent.length())) + each);
    }
    return indented;
  }

  private List<String> lines(Table table) {
    var lines = new ArrayList<>(table.lines(options.wide() ? Integer.MAX_VALUE : WIDTH));
    lines.set(0, style.bold(lines.getFirst()));
    return lines;
  }

  private static String ready(UnitRow unit) {
    return unit.ready() ? "yes" : "no";
  }

  private static String lag(UnitRow unit) {
    Long seconds = unit.lagSeconds();
    return seconds == null ? "" : seconds + " s";
  }

  private String volumes(UnitRow unit) {
    return unit.volumes().stream().map(this::volume).collect(Collectors.joining(", "));
  }

  private String volume(VolumeRow volume) {
    String phase = options.wide() || !"Bound".equals(volume.phase()) ? " " + volume.phase() : "";
    return (volume.name() + " " + volume.size() + phase).strip();
  }
}
