package io.upm.view;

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

  private final Kind kind;

  public ViewException(Kind kind, String message) {
    super(message);
    this.kind = kind;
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
