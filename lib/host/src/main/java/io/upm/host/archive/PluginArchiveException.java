package io.upm.host.archive;

/**
 * Thrown when a zip is not a valid plugin. The message is one sentence that names the zip and the
 * problem.
 */
public final class PluginArchiveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  PluginArchiveException(String message) {
    super(message);
  }

  PluginArchiveException(String message, Throwable cause) {
    super(message, cause);
  }
}
