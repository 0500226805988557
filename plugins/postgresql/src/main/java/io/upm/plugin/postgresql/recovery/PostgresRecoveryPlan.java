package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.records.recovery.RecoveredData;
import io.upm.records.recovery.TableName;
import io.upm.spi.action.ActionContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * All that a load needs besides the rows. The SQL scripts of this package read it from the
 * temporary server's catalog.
 *
 * <p>An {@code object} is the server's description, such as "index public.by_name". An object is
 * active if it could affect live tables, so that a copy omits it.
 */
record PostgresRecoveryPlan(List<SectionRow> rows) {
  private static final String OBJECT = "plan.txt";
  private static final String FOLDER_PREFIX = ".recovery-plan-";

  /** When a step runs. The superuser runs PREREQUISITE, HANDOVER and VIEW. */
  enum Phase {
    PREREQUISITE,
    BEFORE_ROWS,
    AFTER_ROWS,
    RESTRICTIVE_POLICIES,
    PERMISSIVE_POLICIES,
    HANDOVER,
    VIEW
  }

  enum OnFailure {
    FAIL,
    NOTE,
    IGNORE
  }

  enum LinkKind {
    CHECK,
    FOREIGN_KEY,
    PARTITION,
    INHERITANCE
  }

  /**
   * A statement that restores an object.
   *
   * @param aspect such as "comment"; empty if the step creates the object
   */
  record Step(Phase phase, OnFailure onFailure, String object, String aspect, String statement) {
    String description() {
      return aspect.isEmpty() ? object : aspect + " of " + object;
    }
  }

  /**
   * A table, index, sequence or statistics object.
   *
   * @param kind its keyword in SQL
   * @param staged its name in the staging schema, which needs no quotes
   */
  record NamedPart(String kind, TableName original, String staged, String owner, boolean hasRows) {
    boolean isTable() {
      return kind.equals("TABLE");
    }

    boolean isStatistics() {
      return kind.equals("STATISTICS");
    }
  }

  /**
   * An object that the tables need.
   *
   * @param probe a query that fails if it is missing
   */
  record Prerequisite(
      String object, String probe, String schema, boolean needsSuperuser, String statement) {}

  /**
   * A view or materialized view that needs the tables.
   *
   * @param grants the statements that let the loading role create it
   * @param refresh the statement that fills it; empty if it stored no rows
   */
  record DependentView(
      String object,
      String probe,
      String schema,
      String grants,
      String statement,
      String refresh) {}

  /** Any other object that needs the tables. It is named if it is still missing in the end. */
  record Dependent(String object, String probe) {}

  /**
   * An action of ALTER TABLE that runs when the tables are visible.
   *
   * @param other the quoted name of the second table
   * @param owners the owners that both tables had
   * @param name the constraint's name
   * @param followUp statements for the superuser; may be empty
   */
  record Link(
      LinkKind kind,
      String object,
      TableName table,
      String other,
      String owners,
      String name,
      String action,
      boolean wasValid,
      String followUp) {}

  static PostgresRecoveryPlan readFrom(FoundBackup dump, ActionContext context) {
    return FileWork.get(
        "The recovery's plan can't be read",
        () -> {
          try (StagingFolder folder =
              StagingFolder.make(context.instance().layout().data(), FOLDER_PREFIX)) {
            Path file = folder.path().resolve(OBJECT);
            dump.getFile(OBJECT, file, _ -> {});
            return new PostgresRecoveryPlan(SectionRow.decode(Files.readString(file)));
          }
        });
  }

  void storeIn(NewBackup dump, ActionContext context) {
    FileWork.run(
        "The recovery's plan can't be written",
        () -> {
          try (StagingFolder folder =
              StagingFolder.make(context.instance().layout().data(), FOLDER_PREFIX)) {
            dump.putFile(
                OBJECT, Files.writeString(folder.path().resolve(OBJECT), SectionRow.encode(rows)));
          }
        });
  }

  PostgresRecoveryPlan withoutActiveObjects() {
    return new PostgresRecoveryPlan(
        rows.stream().filter(row -> !"t".equals(row.columns().get("is_active"))).toList());
  }

  List<String> notes() {
    return SectionRow.select(rows, "note", row -> row.text("text"));
  }

  /** Returns the roles without which the load would fail. */
  List<String> roles() {
    return SectionRow.select(rows, "role", row -> row.text("name"));
  }

  /** Returns queries that select a GRANT statement if the loading role needs it. */
  List<String> accessQueries() {
    return SectionRow.select(rows, "access", row -> row.text("query"));
  }

  List<RecoveredData.Table> counts() {
    return SectionRow.select(
        rows,
        "count",
        row -> new RecoveredData.Table(row.table(), Long.parseLong(row.text("rows"))));
  }

  /** Returns the tables first. */
  List<NamedPart> namedParts() {
    return SectionRow.select(
        rows,
        "name",
        row ->
            new NamedPart(
                row.text("kind"),
                row.table(),
                row.text("staged"),
                row.text("owner"),
                row.isTrue("has_rows")));
  }

  List<NamedPart> tables() {
    return namedParts().stream().filter(NamedPart::isTable).toList();
  }

  List<Step> steps(Phase phase) {
    List<Step> all =
        SectionRow.select(
            rows,
            "step",
            row ->
                new Step(
                    Phase.valueOf(row.text("phase")),
                    OnFailure.valueOf(row.text("on_failure")),
                    row.text("object"),
                    row.text("aspect"),
                    row.text("statement")));
    return all.stream().filter(step -> step.phase() == phase).toList();
  }

  List<Step> stepsOf(String object, Phase phase) {
    return steps(phase).stream().filter(step -> step.object().equals(object)).toList();
  }

  List<DependentView> views() {
    return SectionRow.select(
        rows,
        "view",
        row ->
            new DependentView(
                row.text("object"),
                row.text("probe"),
                row.text("schema"),
                row.text("grants"),
                row.text("statement"),
                row.text("refresh")));
  }

  List<Prerequisite> prerequisites() {
    return SectionRow.select(
        rows,
        "prerequisite",
        row ->
            new Prerequisite(
                row.text("object"),
                row.text("probe"),
                row.text("schema"),
                row.isTrue("needs_superuser"),
                row.text("statement")));
  }

  List<Dependent> dependents() {
    return SectionRow.select(
        rows, "dependent", row -> new Dependent(row.text("object"), row.text("probe")));
  }

  List<Link> links() {
    return SectionRow.select(
        rows,
        "link",
        row ->
            new Link(
                LinkKind.valueOf(row.text("kind")),
                row.text("object"),
                new TableName(row.text("schema"), row.text("relation")),
                row.text("other"),
                row.text("owners"),
                row.text("name"),
                row.text("action"),
                row.isTrue("was_valid"),
                row.text("follow_up")));
  }
}
