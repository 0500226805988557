package io.upm.operations;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request to read or change an object can't be carried out. The message is written for the user.
 * Each client maps the kind to its own result, such as an exit code.
 */
public final class ViewException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Why the request can't be carried out. */
  public enum Kind {
    /** The object, or its kind, doesn't exist. */
    NOT_FOUND,

    /** The operation is unsafe or impossible in the object's current state, or it failed. */
    REFUSED,

    /** The request itself is malformed. */
    INVALID
  }

  /**
   * The operation that removes the cause of a refusal.
   *
   * @param cause the message without the command
   * @param operation as the hub offers it for the same UnitSet
   */
  public record Remedy(String cause, String operation, Map<String, String> parameters) {}

  private final Kind kind;
  private final String apiMessage;
  private final transient @Nullable Remedy remedy;

  public ViewException(Kind kind, String message) {
    this(kind, message, message);
  }

  /**
   * Creates a refusal whose message has options or commands of the tool.
   *
   * @param apiMessage the same without them
   */
  public ViewException(Kind kind, String message, String apiMessage) {
    super(message);
    this.kind = kind;
    this.apiMessage = apiMessage;
    this.remedy = null;
  }

  /**
   * Creates a refusal that has a remedy.
   *
   * @param command the same remedy for users of the tool, as a sentence
   */
  public ViewException(Remedy remedy, String command) {
    super(remedy.cause() + " " + command);
    this.kind = Kind.REFUSED;
    this.apiMessage = remedy.cause();
    this.remedy = remedy;
  }

  /**
   * Creates a refusal with advice that only users of the tool can follow.
   *
   * @param command a sentence
   */
  public static ViewException withCommand(Kind kind, String message, String command) {
    return new ViewException(kind, message + " " + command, message);
  }

  /** Creates the refusal of a value. Only the tool's message starts with its option. */
  public static ViewException ofOption(Kind kind, String option, String message) {
    return new ViewException(kind, option + ": " + message, message);
  }

  public static ViewException remediedBy(String operation, String cause, String command) {
    return new ViewException(new Remedy(cause, operation, Map.of()), command);
  }

  /** Returns the message for users of the REST API and the console. */
  public String apiMessage() {
    return apiMessage;
  }

  public Optional<Remedy> remedy() {
    return Optional.ofNullable(remedy);
  }

  public static ViewException notFound(String what, String name, String namespace) {
    return new ViewException(
        Kind.NOT_FOUND,
        ("%s \"%s\" was not found in namespace \"%s\". To list all objects, run:"
                + " upm get --all-namespaces")
            .formatted(what, name, namespace));
  }

  public Kind kind() {
    return kind;
  }
}
