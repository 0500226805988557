package io.upm.records.recovery;

import java.util.Comparator;
import java.util.List;

/**
 * The accidents and restore points that a plugin has found.
 *
 * @param accidents sorted with the newest first
 * @param notes complete sentences about what the list may lack, such as the logs of an older
 *     archive
 * @param incomplete whether it may lack entries, for example because there are too many
 */
public record AccidentList(List<Accident> accidents, List<String> notes, boolean incomplete) {
  /** Creates a list that has all entries. */
  public AccidentList(List<Accident> accidents, List<String> notes) {
    this(accidents, notes, /* incomplete= */ false);
  }

  public AccidentList {
    accidents =
        accidents.stream()
            .distinct()
            .sorted(Comparator.comparing(Accident::time).reversed())
            .toList();
    notes = List.copyOf(notes);
  }
}
