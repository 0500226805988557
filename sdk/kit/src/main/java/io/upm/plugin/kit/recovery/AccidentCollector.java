package io.upm.plugin.kit.recovery;

import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.TableName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Collects the result of {@link ListAccidents}, which must fit into a status. Not thread-safe. */
public final class AccidentCollector {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_ACCIDENT_BYTES = 45_000;
  private static final int MAX_NOTES = 8;
  private static final int MAX_NOTE_LENGTH = 500;

  private final Predicate<Accident> isWanted;
  private final AccidentBuffer accidents = new AccidentBuffer();
  private final Set<String> notes = new LinkedHashSet<>();
  private final long started = System.nanoTime();
  private boolean lacksEntries;
  private UnaryOperator<String> spelling = UnaryOperator.identity();

  AccidentCollector(Predicate<Accident> isWanted) {
    this.isWanted = isWanted;
  }

  /** Is for a server that stores all names in lower case, however a statement spells them. */
  public void useLowerCaseNames() {
    spelling = name -> name.toLowerCase(Locale.ROOT);
  }

  /** Adds an accident if it matches the action's parameters. */
  public void add(Accident found) {
    var table =
        new TableName(spelling.apply(found.table().schema()), spelling.apply(found.table().name()));
    var accident =
        new Accident(
            found.time(),
            found.kind(),
            spelling.apply(found.database()),
            table,
            found.transaction(),
            found.target(),
            found.detail(),
            found.rows());
    if (!accident.hasName()) {
      note(
          "The logs don't have the names of some objects, which may also be indexes. To recover such a table, give its name and a time just before the entry.");
    }
    if (!accident.hasName() || isWanted.test(accident)) {
      accidents.add(accident);
    }
  }

  /** Adds complete sentences about what the list may lack. */
  public void note(String text) {
    if (notes.size() < MAX_NOTES) {
      notes.add(text.substring(0, Math.min(text.length(), MAX_NOTE_LENGTH)));
    }
  }

  /** Like {@link #note}, for entries that may be missing between the listed ones. */
  public void noteMissingEntries(String text) {
    lacksEntries = true;
    note(text);
  }

  /** Reports that the recovery window starts before the records do. */
  public void noteUnrecordedBefore(Instant time) {
    note(
        "Accidents before %s may be missing, because some earlier logs were archived without a record of them, as by UPM 0.3.0. To recover from one, choose a time with --until."
            .formatted(time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1)));
  }

  /** Reports that there is no recovery window. */
  public void noteMissingBackup() {
    note("The current data have no full backup, so nothing can be recovered yet.");
  }

  /** Whether the search has been running for this long. */
  public boolean hasTaken(Duration time) {
    return System.nanoTime() - started > time.toNanos();
  }

  boolean isOverdue() {
    return hasTaken(TIMEOUT);
  }

  AccidentList result() {
    List<TableName> oftenChanged = accidents.oftenChanged();
    if (!oftenChanged.isEmpty()) {
      note(
          "Only the first and the last updates and deletions are listed for tables that have them often. For another one, choose a time with --until. These tables are: %s."
              .formatted(
                  oftenChanged.stream()
                      .map(TableName::toString)
                      .sorted()
                      .collect(Collectors.joining(", "))));
    }
    var kept = new ArrayList<Accident>();
    var allNotes = new ArrayList<>(notes);
    int bytes = 0;
    for (Accident one : accidents.ranked()) {
      bytes +=
          1
              + String.join(
                      "", RecoveryCodec.encode(new AccidentList(List.of(one), List.of())).values())
                  .getBytes(StandardCharsets.UTF_8)
                  .length;
      if (bytes > MAX_ACCIDENT_BYTES) {
        allNotes.add(
            "The list leaves out %s%d entries, such as a %s at %s. The last ones of each object take precedence. To find the others, name a database and a table."
                .formatted(
                    accidents.isCut() ? "more than " : "",
                    accidents.size() - kept.size(),
                    one.kind().statement(),
                    one.time()));
        break;
      }
      kept.add(one);
    }
    return new AccidentList(
        kept, allNotes, lacksEntries || kept.size() < accidents.size() || accidents.isCut());
  }
}
