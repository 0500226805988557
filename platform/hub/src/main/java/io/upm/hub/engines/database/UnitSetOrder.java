package io.upm.hub.engines.database;

import io.fabric8.kubernetes.api.model.Quantity;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.UnitSetRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The orders of a list of UnitSets. */
final class UnitSetOrder {
  private static final List<String> KEYS =
      List.of(
          "cluster",
          "created",
          "engine",
          "health",
          "lastBackup",
          "name",
          "project",
          "storageSize",
          "units",
          "version");
  private static final Comparator<UnitSetRow> BY_IDENTITY =
      Comparator.comparing(UnitSetRow::name)
          .thenComparing(UnitSetRow::project)
          .thenComparing(UnitSetRow::cluster);
  private static final Pattern DIGITS = Pattern.compile("\\d{1,9}");

  private UnitSetOrder() {}

  /**
   * Returns a comparator for one thread.
   *
   * @param order a key, with the prefix {@code -} for the reverse order
   */
  static Comparator<UnitSetRow> of(String order) {
    Comparator<UnitSetRow> ascending =
        switch (RequestFields.parseChoice("sort", order.replaceFirst("^[-+]", ""), KEYS)) {
          case "cluster" -> Comparator.comparing(UnitSetRow::cluster);
          case "created" -> Comparator.comparing(UnitSetRow::created);
          case "engine" -> Comparator.comparing(UnitSetRow::engine);
          case "health" -> Comparator.comparing(UnitSetRow::health);
          case "lastBackup" -> Comparator.comparing(row -> Objects.toString(row.lastBackup(), ""));
          case "project" -> Comparator.comparing(UnitSetRow::project);
          case "storageSize" ->
              byParsed(row -> Objects.toString(row.storageSize(), "0"), UnitSetOrder::bytes);
          case "units" -> Comparator.comparingInt(UnitSetRow::units);
          case "version" -> byParsed(UnitSetRow::version, UnitSetOrder::withPaddedNumbers);
          default -> Comparator.comparing(UnitSetRow::name);
        };
    return (order.startsWith("-") ? ascending.reversed() : ascending).thenComparing(BY_IDENTITY);
  }

  /** Thousands of rows have few different values, so each is parsed once. */
  private static <K extends Comparable<K>> Comparator<UnitSetRow> byParsed(
      Function<UnitSetRow, String> field, Function<String, K> parser) {
    var parsed = new HashMap<String, K>();
    return Comparator.comparing(row -> parsed.computeIfAbsent(field.apply(row), parser));
  }

  private static long bytes(String size) {
    try {
      return new Quantity(size).getNumericalAmount().longValue();
    } catch (IllegalArgumentException | ArithmeticException e) {
      return 0;
    }
  }

  private static String withPaddedNumbers(String version) {
    return DIGITS
        .matcher(version)
        .replaceAll(number -> "0".repeat(9 - number.group().length()) + number.group());
  }
}
