package io.upm.hub.fleet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubJson;
import io.upm.operations.ViewException;
import java.net.HttpURLConnection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the refusals of the API server and of {@code upm-operations} to the API's errors. It
 * does no I/O.
 */
public final class KubernetesErrors {
  private static final Pattern DENIAL =
      Pattern.compile("admission webhook .*? denied the request: ");
  private static final Pattern PROTECTION =
      Pattern.compile("ValidatingAdmissionPolicy 'upm-protected-project-.*? denied request: ");
  private static final Pattern UNKNOWN_FIELD = Pattern.compile("unknown field \\\\?\"([^\"\\\\]+)");
  private static final Pattern LEADING_FIELD = Pattern.compile("^((?:spec|metadata)\\.[^\\s:]+)");
  private static final Pattern NEXT_PROBLEM =
      Pattern.compile("; (?=spec\\.[^\\s:]+(?:: \"| is missing: ))");
  private static final int UNPROCESSABLE = 422;
  private static final int TOO_MANY_REQUESTS = 429;

  private KubernetesErrors() {}

  /** Runs a task that may use the readers and guards of {@code upm-operations}. */
  public static <T> T translating(Supplier<T> task) {
    try {
      return task.get();
    } catch (ViewException e) {
      ApiProblem.Reason reason =
          switch (e.kind()) {
            case NOT_FOUND -> ApiProblem.Reason.NOT_FOUND;
            case REFUSED -> ApiProblem.Reason.CONFLICT;
            case INVALID -> ApiProblem.Reason.INVALID;
          };
      throw new ApiProblem(reason, e.apiMessage()).with("remedy", e.remedy().orElse(null));
    } catch (KubernetesClientException e) {
      for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
        if (cause instanceof ApiProblem problem) {
          throw problem;
        }
      }
      if (e.getStatus() == null) {
        throw e;
      }
      throw toProblem(e.getCode(), UserCluster.toJson(e.getStatus()).toString(), Map.of());
    }
  }

  /**
   * Runs a parser or guard of {@code upm-operations}, and blames a field of the request for its
   * refusal.
   */
  public static <T> T forField(String field, Supplier<T> task) {
    try {
      return task.get();
    } catch (ViewException e) {
      throw ApiProblem.invalid(
              field,
              e.apiMessage()
                  .replaceFirst("^--[a-z-]+: ", "")
                  .replaceAll("--(until|backup)\\b", "the field $1"))
          .with("remedy", e.remedy().orElse(null));
    }
  }

  /**
   * @param requestFields the request's field for each prefix of a manifest's field
   */
  static ApiProblem toProblem(int code, String body, Map<String, String> requestFields) {
    JsonNode status = parse(body);
    String message = status.path("message").asText(body.strip());
    Matcher denial = DENIAL.matcher(message);
    if (denial.find()) {
      return invalid(status, message.substring(denial.end()), requestFields);
    }
    Matcher protection = PROTECTION.matcher(message);
    if (protection.find()) {
      return new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "%s If the hub doesn't show the project as protected, only its namespace has the label %s. Protect the project in the hub too."
              .formatted(message.substring(protection.end()), ProjectLabels.PROTECTED));
    }
    return switch (code) {
      case HttpURLConnection.HTTP_BAD_REQUEST, UNPROCESSABLE ->
          invalid(status, message, requestFields);
      case HttpURLConnection.HTTP_FORBIDDEN ->
          new ApiProblem(
              ApiProblem.Reason.FORBIDDEN,
              message.lines().findFirst().orElse("")
                  + ". An administrator of the project can grant a role.");
      case HttpURLConnection.HTTP_NOT_FOUND ->
          new ApiProblem(
              ApiProblem.Reason.NOT_FOUND,
              status.at("/details/kind").asText().equals("namespaces")
                  ? "Project %s doesn't exist, or is not ready yet."
                      .formatted(status.at("/details/name").asText())
                  : message);
      case HttpURLConnection.HTTP_CONFLICT -> conflict(status, message, requestFields);
      case HttpURLConnection.HTTP_ENTITY_TOO_LARGE ->
          new ApiProblem(ApiProblem.Reason.TOO_LARGE, message);
      case TOO_MANY_REQUESTS -> new ApiProblem(ApiProblem.Reason.RATE_LIMITED, message);
      default ->
          message.contains("failed to create typed")
              ? invalid(status, message, requestFields)
              : new ApiProblem(
                  ApiProblem.Reason.CLUSTER_UNAVAILABLE,
                  "The API server answered with status %d: %s".formatted(code, message));
    };
  }

  private static ApiProblem conflict(
      JsonNode status, String message, Map<String, String> requestFields) {
    if (!status.path("reason").asText().equals("AlreadyExists")) {
      return ApiProblem.conflict(message);
    }
    String detail = "%s exists already.".formatted(status.at("/details/name").asText());
    return new ApiProblem(
        ApiProblem.Reason.CONFLICT,
        detail,
        List.of(new ApiProblem.FieldError(requestField("metadata.name", requestFields), detail)));
  }

  private static ApiProblem invalid(
      JsonNode status, String message, Map<String, String> requestFields) {
    Matcher unknown = UNKNOWN_FIELD.matcher(message);
    if (unknown.find()) {
      return ApiProblem.invalid(unknown.group(1), "This field is unknown.");
    }
    List<ApiProblem.FieldError> errors =
        status
            .at("/details/causes")
            .valueStream()
            // The API server adds one without a field when it skips its remaining rules.
            .filter(cause -> !cause.path("field").asText("<nil>").equals("<nil>"))
            // A path with a leading dot repeats an error, from the subresource scale.
            .filter(cause -> !cause.path("field").asText().startsWith("."))
            .map(cause ->
                new ApiProblem.FieldError(
                    requestField(cause.path("field").asText(), requestFields),
                    withoutTypeName(cause.path("message").asText())))
            .toList();
    if (errors.isEmpty()) {
      errors =
          NEXT_PROBLEM
              .splitAsStream(message)
              .map(one -> blameLeadingField(one, requestFields))
              .toList();
    }
    return new ApiProblem(ApiProblem.Reason.INVALID, withoutTypeName(message), errors);
  }

  private static ApiProblem.FieldError blameLeadingField(
      String message, Map<String, String> requestFields) {
    Matcher field = LEADING_FIELD.matcher(message);
    return new ApiProblem.FieldError(
        requestField(field.find() ? field.group(1) : "spec", requestFields), message);
  }

  /** Where a CRD's rule fails, the API server calls the schema's type the invalid value. */
  private static String withoutTypeName(String message) {
    return message.replaceAll("Invalid value: \"(object|array|string|integer)\": ", "");
  }

  /** The longest matching prefix wins. One that ends with a dot keeps the rest of the path. */
  private static String requestField(String field, Map<String, String> requestFields) {
    return requestFields.entrySet().stream()
        .filter(entry -> field.startsWith(entry.getKey()))
        .max(Comparator.comparingInt(entry -> entry.getKey().length()))
        .map(entry ->
            entry.getKey().endsWith(".")
                ? entry.getValue() + field.substring(entry.getKey().length())
                : entry.getValue())
        .orElse(field);
  }

  private static JsonNode parse(String body) {
    try {
      return HubJson.MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      return HubJson.object();
    }
  }
}
