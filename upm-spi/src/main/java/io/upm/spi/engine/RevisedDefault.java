package io.upm.spi.engine;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Parameter values that depend on a UnitSet's age. The host records the values with each set, so
 * another value needs an entry with another name.
 *
 * @param name letters and digits in upper camel case, such as {@code RequireTls}
 * @param description complete sentences that say what adopting it changes
 * @param parameters the values, which {@code spec.parameters} overrides. The host omits those that
 *     a version's catalog lacks. None may be immutable
 * @param kind which sets get the values
 * @param risk for {@link Kind#SAFETY}, complete sentences that say what can happen to a set without
 *     the values; otherwise empty
 * @param modes the modes of the sets that it is for; empty for all sets
 * @param needsCertificate whether the values apply only while the set has a certificate
 * @param needsStopAndStart whether the values take effect only after all units were stopped
 *     together. Otherwise the parameters' impact says whether they need a restart
 * @param impliedBy other values with which a set is as safe, and so doesn't lack this default
 */
public record RevisedDefault(
    String name,
    String description,
    Map<String, String> parameters,
    Kind kind,
    String risk,
    Set<String> modes,
    boolean needsCertificate,
    boolean needsStopAndStart,
    Map<String, String> impliedBy) {
  /**
   * The name of the action that finds the clients which an adoption would affect. It has no
   * parameters, and changes nothing. Its result has a value for each default about which the server
   * can tell, with one line for each client.
   */
  public static final String AFFECTED_CLIENTS_ACTION = "affected-clients";

  /** Which sets get a default. */
  public enum Kind {
    /** New sets get it. Existing ones may adopt it, and status suggests that. */
    RECOMMENDED,
    /**
     * New sets get it. It needs a restart or can lock out a client, so an existing set reports a
     * problem until it adopts the values, or until its spec has others. A restored or moved set has
     * it only if its original had it.
     */
    SAFETY,
    /** All sets get it. It needs no restart, and locks out no client. */
    AUTOMATIC,
    /** A set has it only while it asks for it by name. Status doesn't suggest it. */
    OPT_IN
  }

  public RevisedDefault {
    if (!name.matches("[A-Z][A-Za-z0-9]*")) {
      throw new IllegalArgumentException(
          "The name \"%s\" is not in upper camel case.".formatted(name));
    }
    Objects.requireNonNull(description, "description");
    Objects.requireNonNull(kind, "kind");
    if (risk.isBlank() == (kind == Kind.SAFETY)) {
      throw new IllegalArgumentException(
          "%s must state a risk if its kind is SAFETY, and only then.".formatted(name));
    }
    parameters = Map.copyOf(parameters);
    modes = Set.copyOf(modes);
    impliedBy = Map.copyOf(impliedBy);
  }

  /** Creates a {@link Kind#RECOMMENDED} default for all modes. */
  public RevisedDefault(String name, String description, Map<String, String> parameters) {
    this(name, description, parameters, Kind.RECOMMENDED, "", Set.of(), false, false, Map.of());
  }

  /** Returns this default as one of the kind {@link Kind#SAFETY}. */
  public RevisedDefault preventing(String risk) {
    return withKind(Kind.SAFETY, risk);
  }

  /** Returns this default as one of the kind {@link Kind#AUTOMATIC}. */
  public RevisedDefault automatic() {
    return withKind(Kind.AUTOMATIC, "");
  }

  /** Returns this default as one of the kind {@link Kind#OPT_IN}. */
  public RevisedDefault optIn() {
    return withKind(Kind.OPT_IN, "");
  }

  /** Returns this default for sets in one of these modes. */
  public RevisedDefault inModes(String... names) {
    return new RevisedDefault(
        name,
        description,
        parameters,
        kind,
        risk,
        Set.of(names),
        needsCertificate,
        needsStopAndStart,
        impliedBy);
  }

  /** Returns this default for sets that have a certificate. */
  public RevisedDefault withCertificate() {
    return new RevisedDefault(
        name, description, parameters, kind, risk, modes, true, needsStopAndStart, impliedBy);
  }

  /** Returns this default as one that a rolling restart doesn't apply. */
  public RevisedDefault afterStopAndStart() {
    return new RevisedDefault(
        name, description, parameters, kind, risk, modes, needsCertificate, true, impliedBy);
  }

  /** Returns this default as one that a set with these values doesn't need. */
  public RevisedDefault impliedBy(Map<String, String> values) {
    return new RevisedDefault(
        name,
        description,
        parameters,
        kind,
        risk,
        modes,
        needsCertificate,
        needsStopAndStart,
        values);
  }

  private RevisedDefault withKind(Kind newKind, String newRisk) {
    return new RevisedDefault(
        name,
        description,
        parameters,
        newKind,
        newRisk,
        modes,
        needsCertificate,
        needsStopAndStart,
        impliedBy);
  }
}
