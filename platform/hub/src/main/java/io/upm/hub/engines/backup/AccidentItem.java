package io.upm.hub.engines.backup;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import io.upm.records.time.TypedTime;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.TableName;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The schema {@code Accident}. A request has the whole accident, and no reference to a search. So a
 * ticket recovers what was approved, also after that search has expired or the table was dropped
 * again.
 */
public record AccidentItem(
    String time,
    Accident.Kind kind,
    String database,
    String schema,
    String table,
    String qualifiedTable,
    String transaction,
    String target,
    String detail,
    long rows) {
  public static final String FIELD = "before";
  private static final int MAX_ID_LENGTH = 256;

  static AccidentItem of(Accident accident) {
    return new AccidentItem(
        accident.time().toString(),
        accident.kind(),
        accident.database(),
        accident.table().schema(),
        accident.table().name(),
        accident.kind().hitsTable() ? accident.table().toString() : "",
        accident.transaction(),
        accident.target(),
        accident.detail(),
        accident.rows());
  }

  /** Reads the accident before which a request stops. */
  public static Optional<Accident> read(RequestFields request) {
    if (!request.has(FIELD)) {
      return Optional.empty();
    }
    if (request.has("until") || request.has("backup")) {
      throw ApiProblem.invalid(
          FIELD, "It chooses the backup and the target, so omit until and backup.");
    }
    RequestFields fields =
        request
            .object(FIELD)
            .only(
                "time",
                "kind",
                "database",
                "schema",
                "table",
                "qualifiedTable",
                "transaction",
                "target",
                "detail",
                "rows");
    return Optional.of(
        new Accident(
            fields
                .text("time")
                .flatMap(TypedTime::parse)
                .orElseThrow(() ->
                    ApiProblem.invalid(
                        fields.path("time"), "Send the time that the list of accidents has.")),
            fields
                .choice("kind", Stream.of(Accident.Kind.values()).map(Enum::name).toList())
                .map(Accident.Kind::valueOf)
                .orElseThrow(() -> fields.missing("kind")),
            fields.verbatim("database").orElse(""),
            new TableName(
                fields.verbatim("schema").orElse(""), fields.verbatim("table").orElse("")),
            fields
                .text("transaction", MAX_ID_LENGTH)
                .orElseThrow(() -> fields.missing("transaction")),
            fields.text("target", MAX_ID_LENGTH).orElseThrow(() -> fields.missing("target")),
            fields.verbatim("detail").orElse(""),
            /* rows= */ 0));
  }
}
