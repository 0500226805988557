package io.upm.spi.action;

import java.util.Objects;

/**
 * Describes an action.
 *
 * @param name such as {@code logical-backup}
 * @param parameters the record of its parameters; users' values are validated against its JSON
 *     schema
 * @param destructive whether it may lose data
 * @param engine the engine state that it needs
 * @param cancellable whether it can be cancelled while it runs
 */
public record ActionDescriptor<P extends Record>(
    String name, Class<P> parameters, boolean destructive, Engine engine, boolean cancellable) {
  /**
   * The name of the action that re-clones a unit from another unit of its set, if the engine has
   * one. Users run it with {@code upm rebuild}, which passes {@link #DONOR} and {@link #OVERWRITE}.
   */
  public static final String CLONE = "clone";

  /** The parameter of {@link #CLONE} with the name of the unit to copy from. */
  public static final String DONOR = "donor";

  /**
   * The parameter of {@link #CLONE} that is {@code "true"} if the unit's current data may be
   * replaced.
   */
  public static final String OVERWRITE = "overwrite";

  /** The engine state that an action needs. */
  public enum Engine {
    RUNNING,
    STOPPED,
    ANY
  }

  public ActionDescriptor {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(parameters, "parameters");
    Objects.requireNonNull(engine, "engine");
  }
}
