package io.upm.host.document;

import io.upm.spi.config.Parameter;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.RevisedDefault.Kind;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/** Describes a parameter as a new set gets it. A catalog has the default of the oldest sets. */
public final class NewSetDefaults {
  private NewSetDefaults() {}

  /** Returns the parameter for a reference. Its description names the other sets' values. */
  public static Parameter applyTo(Parameter parameter, List<RevisedDefault> revised) {
    String value = parameter.defaultValue();
    var description = new StringBuilder(parameter.description());
    for (RevisedDefault row : revised) {
      String next = row.parameters().get(parameter.name());
      if (next == null || row.kind() == Kind.OPT_IN || Objects.equals(next, value)) {
        continue;
      }
      if (row.needsCertificate() || !row.modes().isEmpty()) {
        description.append(" A new set%s gets %s.".formatted(conditionOf(row), next));
        continue;
      }
      if (row.kind() != Kind.AUTOMATIC) {
        description.append(
            " An older set has %s until it adopts %s."
                .formatted(value.isEmpty() ? "no value" : value, row.name()));
      }
      value = next;
    }
    return new Parameter(
        parameter.name(),
        parameter.type(),
        parameter.unit(),
        parameter.range(),
        value,
        parameter.impact(),
        parameter.served(),
        description.toString());
  }

  private static String conditionOf(RevisedDefault row) {
    return (row.modes().isEmpty()
            ? ""
            : " in the mode " + String.join(" or ", new TreeSet<>(row.modes())))
        + (row.needsCertificate() ? " with a certificate" : "");
  }
}
