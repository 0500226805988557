package io.upm.spi.action;

import java.util.Objects;

/**
 * Marks an action as one that provisions a declared database or user. The host needs nothing else
 * to reconcile and delete them. The action runs repeatedly on the primary, so it must be
 * idempotent: it reads first, changes only what differs, and is not destructive. On a read-only
 * instance it fails with an exception of kind TRANSIENT, unless each instance is provisioned
 * separately.
 *
 * <p>Its parameters have the names below. An action omits the optional ones that it doesn't
 * support, and an object that sets one of those is refused.
 *
 * <ul>
 *   <li>Both kinds: {@value #NAME}.
 *   <li>A database: {@value #OPTIONS}, a plugin-defined record of strings.
 *   <li>A user: {@value #HOST}, {@value #PASSWORD_KEY}, {@value #GRANTS}, {@value #OPTIONS},
 *       {@value #DISCARD_FORMER}.
 * </ul>
 *
 * @param subject what the action provisions
 * @param drop the name of the plugin's action that deletes it, with the parameters {@value #NAME}
 *     and, for a user, {@value #HOST}. Deleting something that doesn't exist must succeed.
 * @param everywhere whether each instance is provisioned separately, because the subject isn't
 *     replicated. Both actions then run on every instance, whether it is writable or not, and again
 *     after each start of its engine
 */
public record ProvisionDescriptor(Subject subject, String drop, boolean everywhere) {
  /** The parameter with the name in the engine. */
  public static final String NAME = "name";

  /** The parameter with the engine-specific options, by name. */
  public static final String OPTIONS = "options";

  /** The parameter with the hosts that a user may connect from, in the engine's notation. */
  public static final String HOST = "host";

  /** The parameter with the key of the user's password in the action's Secret. */
  public static final String PASSWORD_KEY = "passwordKey";

  /**
   * The parameter with a list of objects, each with {@value #DATABASE} and {@value #PRIVILEGES}.
   * The list is complete, so other privileges are revoked.
   */
  public static final String GRANTS = "grants";

  /** The field of a grant with the name of a database. */
  public static final String DATABASE = "database";

  /** The field of a grant with the list of privileges, by the engine's names. */
  public static final String PRIVILEGES = "privileges";

  /**
   * The parameter that is true when the grace period of a password rotation is over. The engine
   * must then stop accepting the previous password.
   */
  public static final String DISCARD_FORMER = "discardFormer";

  /**
   * The result value that is present if the engine still accepts a previous password when the
   * action ends, no matter since when. Clients then get a grace period to switch to the current
   * password, and {@value #DISCARD_FORMER} ends it.
   */
  public static final String FORMER_KEPT = "formerPasswordKept";

  /**
   * The name of an optional action, for an engine whose replicas keep the sessions of a dropped
   * user. After the drop, it runs on every other instance, with the same parameters. It fails with
   * an exception of kind TRANSIENT until the drop has been replicated there.
   */
  public static final String END_SESSIONS_ACTION = "end-user-sessions";

  /** What an action provisions. */
  public enum Subject {
    DATABASE,
    USER
  }

  public ProvisionDescriptor {
    Objects.requireNonNull(subject, "subject");
    Objects.requireNonNull(drop, "drop");
  }

  /** Creates the descriptor of a subject that is replicated from the primary. */
  public ProvisionDescriptor(Subject subject, String drop) {
    this(subject, drop, false);
  }
}
