package io.upm.hub.http;

import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Answers the requests that Jetty itself refuses with a problem instead of an HTML page. */
final class JettyProblems extends ErrorHandler {
  private final BrowserProtection protection;

  JettyProblems(BrowserProtection protection) {
    this.protection = protection;
  }

  @Override
  public boolean errorPageForMethod(String method) {
    return true;
  }

  @Override
  protected void generateResponse(
      Request request,
      Response response,
      int status,
      @Nullable String message,
      @Nullable Throwable cause,
      Callback callback)
      throws IOException {
    ApiReply reply = ProblemReplies.ofStatus(status);
    protection.headers().forEach(response.getHeaders()::put);
    reply.headers().forEach(response.getHeaders()::put);
    response.write(true, ByteBuffer.wrap(HubJson.MAPPER.writeValueAsBytes(reply.json())), callback);
  }
}
