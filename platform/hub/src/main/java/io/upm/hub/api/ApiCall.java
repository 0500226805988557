package io.upm.hub.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One request to the API.
 *
 * @param user null only on a public route
 * @param headers by lower-case name
 * @param body the parsed body; a missing node if there is none
 * @param address the client's IP address
 */
public record ApiCall(
    @Nullable Caller user,
    Map<String, String> pathParameters,
    Map<String, String> queryParameters,
    Map<String, String> headers,
    JsonNode body,
    String address) {
  private static final int DEFAULT_PAGE_SIZE = 50;
  private static final int MAX_PAGE_SIZE = 500;

  public Caller caller() {
    if (user == null) {
      throw new ApiProblem(ApiProblem.Reason.UNAUTHENTICATED, "Sign in, or send an API token.");
    }
    return user;
  }

  public String path(String name) {
    return Objects.requireNonNull(pathParameters.get(name), name);
  }

  public Optional<String> query(String name) {
    return Optional.ofNullable(queryParameters.get(name))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  /** A flag without a value is set, so that {@code ?dryRun} never makes a change. */
  public boolean flag(String name) {
    return queryParameters.containsKey(name)
        && query(name).map(text -> RequestFields.parseFlag(name, text)).orElse(true);
  }

  public Optional<Integer> integer(String name, int minimum, int maximum) {
    return query(name).map(text -> RequestFields.parseInteger(name, text, minimum, maximum));
  }

  public int limit() {
    return integer("limit", 1, MAX_PAGE_SIZE).orElse(DEFAULT_PAGE_SIZE);
  }

  public boolean dryRun() {
    return flag("dryRun");
  }

  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Returns the {@link ObjectVersion} that the request was made for, with or without quotes. */
  public Optional<String> version() {
    return header("if-match").map(text -> text.strip().replaceFirst("^W/", "").replace("\"", ""));
  }

  /** Returns the body, which may have only these fields. */
  public RequestFields fields(String... allowed) {
    return RequestFields.of(body, "").only(allowed);
  }
}
