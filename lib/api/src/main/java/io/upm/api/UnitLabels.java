package io.upm.api;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the labels and annotations of a Unit. */
public final class UnitLabels {
  private static final Pattern ORDINAL = Pattern.compile(".*-(\\d{1,9})");

  private UnitLabels() {}

  /** Returns the name of the UnitSet that a Unit belongs to. */
  public static Optional<String> set(Unit unit) {
    return label(unit, Names.LABEL_SET);
  }

  /** Returns the mode in {@code spec.topology} of the Unit's set, or empty if that isn't set. */
  public static Optional<String> topologyMode(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    boolean byLabel =
        annotations != null && annotations.containsKey(Names.ANNOTATION_MODE_BY_LABEL);
    return Optional.ofNullable(unit.getSpec().mode())
        .filter(_ -> set(unit).isPresent() && !byLabel);
  }

  /** Returns the ordinal from the label, or else from the end of the name, or else 0. */
  public static int ordinal(Unit unit) {
    Optional<Integer> labelled = label(unit, Names.LABEL_ORDINAL).flatMap(UnitLabels::number);
    if (labelled.isPresent()) {
      return labelled.get();
    }
    Matcher matcher = ORDINAL.matcher(unit.getMetadata().getName());
    return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
  }

  /** Returns the number of units in the Unit's set. */
  public static int count(Unit unit) {
    return label(unit, Names.LABEL_COUNT).flatMap(UnitLabels::number).orElse(ordinal(unit) + 1);
  }

  /** Returns the pinned plugin version, or an empty string for the active version. */
  public static String pluginVersion(Unit unit) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(Names.ANNOTATION_PLUGIN_VERSION, "");
  }

  private static Optional<String> label(Unit unit, String key) {
    Map<String, String> labels = unit.getMetadata().getLabels();
    return labels == null ? Optional.empty() : Optional.ofNullable(labels.get(key));
  }

  private static Optional<Integer> number(String text) {
    return text.matches("\\d{1,9}") ? Optional.of(Integer.valueOf(text)) : Optional.empty();
  }
}
