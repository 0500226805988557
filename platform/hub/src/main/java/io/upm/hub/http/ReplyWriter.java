package io.upm.hub.http;

import io.javalin.http.Context;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes replies. It compresses bodies itself, so that a stream is never compressed. */
final class ReplyWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ReplyWriter.class);
  private static final int MIN_COMPRESSED_BYTES = 1_400;

  private ReplyWriter() {}

  static void write(Context context, ApiReply reply) throws IOException {
    if (reply.json() == null) {
      context.res().setContentType(null);
      writeHead(context, reply);
      return;
    }
    byte[] body = HubJson.MAPPER.writeValueAsBytes(reply.json());
    context.res().setContentType("application/json");
    writeHead(context, reply);
    writeBody(context, body, () -> gzip(body));
  }

  static void writeBody(Context context, byte[] plain, Supplier<byte[]> compressed)
      throws IOException {
    HttpServletResponse response = context.res();
    byte[] body = plain;
    if (plain.length >= MIN_COMPRESSED_BYTES) {
      response.setHeader("Vary", "Accept-Encoding");
      if (acceptsGzip(Objects.requireNonNullElse(context.header("Accept-Encoding"), ""))) {
        response.setHeader("Content-Encoding", "gzip");
        body = compressed.get();
      }
    }
    response.setContentLength(body.length);
    response.getOutputStream().write(body);
  }

  /** A stream that fails after its first byte is cut off, so that it can't pass as complete. */
  static void stream(
      Context context, ApiCall call, ApiReply reply, ApiReply.Streamed body, OpenStreams streams)
      throws IOException {
    EndPoint connection =
        ServletContextRequest.getServletContextRequest(context.req())
            .getConnectionMetaData()
            .getConnection()
            .getEndPoint();
    boolean started = false;
    try (var _ = streams.open(call, body, connection)) {
      writeHead(
          context,
          reply
              .withHeader("X-Accel-Buffering", "no")
              .withHeader("Cache-Control", "no-store, no-transform"));
      if (!context.req().getMethod().equals("HEAD")) {
        started = true;
        body.writeTo(context.res().getOutputStream());
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("A stream has ended early: {}", e.toString());
      connection.close();
    } catch (RuntimeException e) {
      ApiReply problem = ProblemReplies.of(e);
      if (context.res().isCommitted()) {
        connection.close();
      } else {
        context.res().resetBuffer();
        context.res().setHeader("Content-Disposition", null);
        context.res().setContentType(null);
        write(context, problem);
      }
    } finally {
      if (!started) {
        cancel(body);
      }
    }
  }

  /** A body may hold a connection to a cluster, which it closes only when it has run. */
  private static void cancel(ApiReply.Streamed body) {
    Thread.ofVirtual()
        .start(() -> {
          Thread.currentThread().interrupt();
          try {
            OutputStream closed = OutputStream.nullOutputStream();
            closed.close();
            body.writeTo(closed);
          } catch (IOException | InterruptedException | ApiProblem expected) {
            // It has ended at its first write or wait.
          }
        });
  }

  static byte[] gzip(byte[] plain) {
    var compressed = new ByteArrayOutputStream();
    try (var output = new GZIPOutputStream(compressed)) {
      output.write(plain);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  private static void writeHead(Context context, ApiReply reply) {
    context.res().setStatus(reply.status());
    reply.headers().forEach(context.res()::setHeader);
  }

  private static boolean acceptsGzip(String header) {
    return Arrays.stream(header.toLowerCase(Locale.ROOT).replace(" ", "").split(",", -1))
        .anyMatch(coding -> coding.matches("gzip(;.*)?") && !coding.matches(".*;q=0(\\.0*)?"));
  }
}
