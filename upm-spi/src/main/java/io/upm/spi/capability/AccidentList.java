package io.upm.spi.capability;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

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
            .collect(
                Collectors.toMap(
                    Accident::withoutRows,
                    one -> one,
                    BinaryOperator.maxBy(Comparator.comparingLong(Accident::rows)),
                    LinkedHashMap::new))
            .values()
            .stream()
            .sorted(Comparator.comparing(Accident::time).reversed())
            .toList();
    notes = List.copyOf(notes);
  }
}
