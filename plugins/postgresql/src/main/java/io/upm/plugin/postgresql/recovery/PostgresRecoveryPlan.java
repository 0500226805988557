package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.recovery.LazyList;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * All that a load needs besides the rows. The SQL scripts of this package read it from the
 * temporary server's catalog.
 *
 * <p>An {@code object} is the server's description, such as "index public.by_name". An object is
 * active if it could affect live tables, so that a copy omits it. A {@code tree} identifies a table
 * with its partitions and children, and a {@code loader} the role that builds it.
 *
 * @param sections returns the rows of a section, which stay in the {@link PlanFile}
 */
record PostgresRecoveryPlan(Function<String, LazyList<SectionRow>> sections) {
  /** Each phase has a section of steps, whose name starts with this. */
  static final String STEPS = "step.";

  /** The tree of the objects that return because their schema does. It is never a copy. */
  static final String SCHEMAS = "0";

  /** When a step runs. The superuser runs PREREQUISITE, HANDOVER and DEPENDENT. */
  enum Phase {
    PREREQUISITE,
    TABLE,
    BEFORE_ROWS,
    SEQUENCE,
    AFTER_ROWS,
    RESTRICTIVE_POLICIES,
    PERMISSIVE_POLICIES,
    HANDOVER,
    DEPENDENT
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
  record Step(
      OnFailure onFailure,
      String object,
      String aspect,
      String statement,
      String tree,
      int loader) {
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
  record NamedPart(
      String kind,
      TableName original,
      String staged,
      String tree,
      int loader,
      boolean hasRows,
      boolean hasToast) {
    boolean isTable() {
      return kind.equals("TABLE");
    }

    boolean isStatistics() {
      return kind.equals("STATISTICS");
    }
  }

  /**
   * A role that builds tables.
   *
   * @param owner empty if its trees have several
   */
  record Loader(int number, String owner) {}

  /**
   * An object besides the tables, which is created if it is missing.
   *
   * @param probe a query that fails if it is missing
   * @param schema empty if it is a schema
   * @param grants the statements that let a temporary role create it
   * @param filledView its quoted name if it is a materialized view that had rows
   * @param trees those that need it, or that it was dropped with
   */
  record Definition(
      String object,
      String probe,
      String schema,
      boolean needsSuperuser,
      String grants,
      String statement,
      String filledView,
      List<String> trees) {
    boolean returnsWithSchema() {
      return trees.contains(SCHEMAS);
    }
  }

  /**
   * An object of the schemas, or one that needs them or the tables. It is named if it is missing in
   * the end.
   *
   * @param parent the object that it is a part of; may be empty
   * @param advice a sentence; may be empty
   */
  record InventoryItem(String object, String probe, String parent, String advice) {}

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
      String followUp,
      List<String> trees) {}

  private <T> LazyList<T> read(String section, Function<SectionRow, T> reader) {
    return sections.apply(section).map(reader);
  }

  List<RecoveryNote> notes() {
    return read("note", RecoveryNote::fromRow);
  }

  List<Loader> loaders() {
    return read("loader", row -> new Loader(row.number("number"), row.text("owner")));
  }

  /** Returns the roles without which the load would fail. */
  List<String> roles() {
    return read("role", row -> row.text("name"));
  }

  /** Returns queries that select a GRANT statement if a loading role needs it. */
  List<String> accessQueries() {
    return read("access", row -> row.text("query"));
  }

  LazyList<RecoveredData.Table> counts() {
    return read(
        "count", row -> new RecoveredData.Table(row.table(), Long.parseLong(row.text("rows"))));
  }

  /** Returns the tables first, in the order of their loaders. */
  LazyList<NamedPart> namedParts() {
    return read(
        "name",
        row ->
            new NamedPart(
                row.text("kind"),
                row.table(),
                row.text("staged"),
                row.text("tree"),
                row.number("loader"),
                row.isTrue("has_rows"),
                row.isTrue("has_toast")));
  }

  LazyList<NamedPart> tables() {
    return namedParts().filter(NamedPart::isTable);
  }

  /** The steps of a loader are adjacent, so that it connects only once for a phase. */
  LazyList<Step> steps(Phase phase) {
    return read(
        STEPS + phase,
        row ->
            new Step(
                OnFailure.valueOf(row.text("on_failure")),
                row.text("object"),
                row.text("aspect"),
                row.text("statement"),
                row.text("tree"),
                row.number("loader")));
  }

  /** Returns the objects of the phase PREREQUISITE or DEPENDENT. */
  LazyList<Definition> definitions(Phase phase) {
    return read(
        phase.name().toLowerCase(Locale.ROOT),
        row ->
            new Definition(
                row.text("object"),
                row.text("probe"),
                row.text("schema"),
                row.isTrue("needs_superuser"),
                row.text("grants"),
                row.text("statement"),
                row.text("filled_view"),
                row.list("trees")));
  }

  LazyList<InventoryItem> inventory() {
    return read(
        "inventory",
        row ->
            new InventoryItem(
                row.text("object"), row.text("probe"), row.text("parent"), row.text("advice")));
  }

  List<Link> links() {
    return read(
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
                row.text("follow_up"),
                row.list("trees")));
  }
}
