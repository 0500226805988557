package io.upm.hub.http;

import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Protects the users of a browser from other sites: the response headers, and the CSRF check. */
final class BrowserProtection {
  private static final String CONTENT_SECURITY_POLICY =
      String.join(
          "; ",
          "default-src 'none'",
          "script-src 'self'",
          "style-src 'self'",
          "img-src 'self' data:",
          "font-src 'self' data:",
          "connect-src 'self'",
          "manifest-src 'self'",
          "base-uri 'none'",
          "form-action 'self'",
          "frame-ancestors 'none'");

  private final Optional<URI> publicUrl;
  private final Map<String, String> headers = new LinkedHashMap<>();

  BrowserProtection(Optional<URI> publicUrl) {
    this.publicUrl = publicUrl;
    headers.put("Content-Security-Policy", CONTENT_SECURITY_POLICY);
    headers.put("X-Content-Type-Options", "nosniff");
    headers.put("X-Frame-Options", "DENY");
    headers.put("Referrer-Policy", "same-origin");
    headers.put("Cross-Origin-Resource-Policy", "same-origin");
    headers.put("Permissions-Policy", "camera=(), geolocation=(), microphone=()");
    headers.put("Cache-Control", "no-store");
    // Over plain HTTP, browsers ignore these two, and report the second as an error.
    if (publicUrl.filter(url -> "https".equals(url.getScheme())).isPresent()) {
      headers.put("Strict-Transport-Security", "max-age=31536000");
      headers.put("Cross-Origin-Opener-Policy", "same-origin");
    }
  }

  /** Returns the headers of every response. */
  Map<String, String> headers() {
    return headers;
  }

  /**
   * Refuses a write that another site may have caused. Such a site can't set a header without a
   * CORS preflight, which the hub never allows. The check of the origin is a second defence.
   */
  void requireSameOrigin(ApiCall call) {
    if (call.header("x-requested-with").filter(value -> !value.isBlank()).isEmpty()) {
      throw new ApiProblem(
          Reason.FORBIDDEN,
          "A login, and a change with a session cookie, need the header X-Requested-With with any value. A request with an API token doesn't.");
    }
    // Browsers send Sec-Fetch-Site only over HTTPS and to localhost.
    boolean sameOrigin =
        call.header("sec-fetch-site")
            .map(site -> site.equals("same-origin") || site.equals("none"))
            .orElseGet(() -> call.header("origin").map(origin -> isOwn(origin, call)).orElse(true));
    if (!sameOrigin) {
      throw new ApiProblem(
          Reason.FORBIDDEN,
          "The request comes from another site. If a proxy changes the header Host, set UPM_HUB_URL to the address in the browser.");
    }
  }

  private boolean isOwn(String origin, ApiCall call) {
    return publicUrl.filter(url -> url.toString().equalsIgnoreCase(origin)).isPresent()
        || call.header("host")
            .filter(origin.replaceFirst("^https?://", "")::equalsIgnoreCase)
            .isPresent();
  }
}
