package io.upm.plugin.elasticsearch.client;

import com.google.gson.JsonParseException;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import java.net.HttpURLConnection;
import java.util.LinkedHashSet;

/** The status and body of a response. */
public record RestResponse(int status, String body) {
  private static final int MAX_ERROR_LENGTH = 600;

  public boolean succeeded() {
    return status / 100 == 2;
  }

  public boolean isNotFound() {
    return status == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /** Returns whether the request itself is wrong, so that a retry can't help. */
  public boolean isRefused() {
    return status == HttpURLConnection.HTTP_BAD_REQUEST || isNotFound();
  }

  /** Returns the body of a success, and throws the server's error otherwise. */
  public JsonValue requireSuccess() {
    if (!succeeded()) {
      String message = "The server answered: " + error();
      throw isRefused() ? PluginException.user(message) : PluginException.retryable(message, null);
    }
    return JsonValue.parse(body);
  }

  /** Returns the reason of the server's error, followed by the reasons of its causes. */
  public String error() {
    var reasons = new LinkedHashSet<String>();
    try {
      JsonValue json = JsonValue.parse(body);
      for (JsonValue cause = json.at("error");
          !cause.fields().isEmpty();
          cause = cause.at("caused_by")) {
        reasons.add(cause.text(cause.text("reason").isEmpty() ? "type" : "reason"));
      }
    } catch (JsonParseException e) {
      // OpenSearch's security plugin answers in plain text.
    }
    String text =
        (reasons.isEmpty() ? "HTTP %s %s".formatted(status, body) : String.join(": ", reasons))
            .replaceAll("\\s+", " ")
            .strip();
    return text.length() <= MAX_ERROR_LENGTH
        ? text
        : text.substring(0, MAX_ERROR_LENGTH / 2)
            + " … "
            + text.substring(text.length() - MAX_ERROR_LENGTH / 2);
  }
}
