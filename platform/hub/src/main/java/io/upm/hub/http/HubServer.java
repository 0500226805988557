package io.upm.hub.http;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import io.javalin.http.NotFoundResponse;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.ApiRoutes;
import io.upm.hub.api.AuditTrail;
import io.upm.hub.api.CallAuthenticator;
import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubJson;
import io.upm.hub.store.HubDatabase;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.jspecify.annotations.Nullable;

/** Serves the API and the console on one port, and the metrics on another. Both have the probes. */
public final class HubServer implements AutoCloseable {
  static final int MAX_HEADER_BYTES = 16 * 1024;

  private static final String API = "/api/v1";
  private static final String MAIN = "main";
  private static final String ADMIN = "admin";
  private static final List<String> ADMIN_PATHS = List.of("/healthz", "/readyz", "/metrics");

  /** Longer than the 60 s for which common load balancers reuse an idle connection. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(75);

  /** Where the server listens, and what is in front of it. */
  public record Options(
      int port,
      int adminPort,
      Optional<URI> publicUrl,
      int trustedProxies,
      Optional<Path> consoleDirectory) {}

  /** What the probes and {@code /metrics} report. */
  public record Health(BooleanSupplier ready, Supplier<Map<String, Long>> gauges) {}

  private final Options options;
  private final ChangeFeed feed;
  private final BrowserProtection protection;
  private final ApiGate gate;
  private final BodiesInProgress bodies = new BodiesInProgress();
  private final IdempotentWrites writes;
  private final AuditedRefusals refusals;
  private final OpenStreams streams;
  private final ConsoleFiles console;
  private final HubMetrics metrics = new HubMetrics();
  private final Map<String, ServerConnector> connectors = new ConcurrentHashMap<>();
  private @Nullable Javalin javalin;

  public HubServer(
      Options options,
      CallAuthenticator authenticator,
      HubDatabase database,
      AuditTrail audit,
      ChangeFeed feed,
      InstantSource clock) {
    this.options = options;
    this.feed = feed;
    protection = new BrowserProtection(options.publicUrl());
    gate = new ApiGate(authenticator, protection, clock);
    writes = new IdempotentWrites(database, clock);
    refusals = new AuditedRefusals(audit, clock);
    streams = new OpenStreams(authenticator, feed);
    console = new ConsoleFiles(options.consoleDirectory());
  }

  public void addRoutes(ApiRoutes routes) {
    routes.get("/stream", call -> EventStream.reply(feed, call.caller()));
    routes.get(
        "/openapi.yaml",
        _ ->
            ApiReply.streamed(
                "application/yaml",
                output -> {
                  try (InputStream document = ApiContract.open()) {
                    document.transferTo(output);
                  }
                }));
  }

  public void start(ApiRoutes routes, Health health) {
    Javalin created =
        Javalin.create(config -> {
          configureJetty(config);
          config.routes.before(this::prepare);
          routes
              .entries()
              .forEach(route ->
                  add(
                      config.routes,
                      route.method(),
                      API + route.path(),
                      context -> serve(route, context)));
          addSockets(config.routes, routes.sockets());
          addProbes(config.routes, health);
          config.routes.exception(HttpResponseException.class, this::onUnmatched);
          config.routes.exception(
              Exception.class,
              (failure, context) -> writeProblem(context, ProblemReplies.of(failure)));
          config.router.javaLangErrorHandler(HubServer::onError);
          config.requestLogger.http((context, _) -> metrics.countRequest(context.statusCode()));
        });
    javalin = created;
    created.start();
  }

  public int port() {
    return portOf(MAIN);
  }

  public int adminPort() {
    return portOf(ADMIN);
  }

  private int portOf(String connector) {
    return Objects.requireNonNull(connectors.get(connector), "The server has not started.")
        .getLocalPort();
  }

  private void configureJetty(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.concurrency.useVirtualThreads = true;
    config.http.compressionStrategy = CompressionStrategy.NONE;
    config.http.prefer405over404 = true;
    config.jetty.modifyHttpConfiguration(http -> {
      http.setSendServerVersion(false);
      http.setRequestHeaderSize(MAX_HEADER_BYTES);
      // The cache would replace a header's value by an earlier one that differs only in case.
      http.setHeaderCacheCaseSensitive(true);
    });
    config.jetty.modifyServer(server -> server.setErrorHandler(new JettyProblems(protection)));
    config.jetty.modifyServletContextHandler(
        handler -> handler.setErrorHandler(new JettyProblems(protection)));
    config.jetty.addConnector((server, http) -> connector(server, http, MAIN, options.port()));
    config.jetty.addConnector(
        (server, http) -> connector(server, http, ADMIN, options.adminPort()));
  }

  private ServerConnector connector(Server server, HttpConfiguration http, String name, int port) {
    var connector =
        new ServerConnector(
            server, /* acceptors= */ 0, /* selectors= */ 1, new HttpConnectionFactory(http));
    connector.setPort(port);
    connector.setIdleTimeout(IDLE_TIMEOUT.toMillis());
    connectors.put(name, connector);
    return connector;
  }

  /** Without a handler for HEAD, Javalin would answer it with 200 for anybody. */
  private static void add(RoutesConfig routes, String method, String path, Handler handler) {
    routes.addHttpHandler(HandlerType.findOrCreate(method), path, handler);
    if (method.equals("GET")) {
      routes.head(path, handler);
    }
  }

  private void addSockets(RoutesConfig routes, List<ApiRoutes.SocketEntry> sockets) {
    routes.wsBeforeUpgrade(this::prepare);
    sockets.forEach(socket ->
        routes.ws(socket.path(), new SocketRoutes(socket, options.trustedProxies())::configure));
  }

  private void addProbes(RoutesConfig routes, Health health) {
    add(routes, "GET", "/healthz", context -> context.result("ok\n"));
    add(
        routes,
        "GET",
        "/readyz",
        context -> {
          if (!health.ready().getAsBoolean()) {
            throw new ApiProblem(
                Reason.CLUSTER_UNAVAILABLE, "The hub has not read its cluster yet. See its log.");
          }
          context.result("ok\n");
        });
    add(
        routes,
        "GET",
        "/metrics",
        context -> {
          if (!isOnAdminPort(context)) {
            throw new ApiProblem(Reason.NOT_FOUND, "The metrics are on the hub's admin port.");
          }
          context
              .contentType("text/plain; version=0.0.4; charset=utf-8")
              .result(metrics.render(health.gauges().get(), streams.count()));
        });
  }

  private void prepare(Context context) {
    protection.headers().forEach(context.res()::setHeader);
    if (isOnAdminPort(context) && !ADMIN_PATHS.contains(context.path())) {
      throw new ApiProblem(
          Reason.NOT_FOUND,
          "The admin port has only these paths: %s.".formatted(String.join(", ", ADMIN_PATHS)));
    }
  }

  private boolean isOnAdminPort(Context context) {
    return context.req().getLocalPort() == adminPort();
  }

  private void serve(ApiRoutes.Entry route, Context context) throws IOException {
    ApiCall head = CallReader.readHead(context, options.trustedProxies());
    Optional<Caller> caller = gate.admit(route, head);
    CallReader.BodyStart start = CallReader.readBodyStart(context);
    ApiCall call;
    ApiReply reply;
    try (var _ =
        bodies.reserve(caller.map(Caller::name).orElse(head.address()), start.maxBytes())) {
      call =
          new ApiCall(
              caller.orElse(null),
              head.pathParameters(),
              head.queryParameters(),
              head.headers(),
              CallReader.readBody(context, start),
              head.address());
      reply = writes.handle(refusals.around(route), call);
    }
    ApiReply.Streamed stream = reply.stream();
    if (stream == null) {
      ReplyWriter.write(context, reply);
    } else {
      ReplyWriter.stream(context, call, reply, stream, streams);
    }
  }

  /** Javalin has found no route for the path, or none for the method. */
  private void onUnmatched(HttpResponseException unmatched, Context context) {
    if (!(unmatched instanceof NotFoundResponse) || (context.path() + "/").startsWith("/api/")) {
      ApiReply reply = ProblemReplies.ofStatus(unmatched.getStatus());
      writeProblem(
          context,
          unmatched.getStatus() == 405
              ? reply.withHeader("Allow", String.join(", ", unmatched.getDetails().values()))
              : reply);
    } else if (!List.of("GET", "HEAD").contains(context.req().getMethod())) {
      writeProblem(context, ProblemReplies.ofStatus(405).withHeader("Allow", "GET, HEAD"));
    } else {
      try {
        console.serve(context);
      } catch (IOException | RuntimeException e) {
        writeProblem(context, ProblemReplies.of(e));
      }
    }
  }

  private static void onError(HttpServletResponse response, Error error) {
    ApiReply problem = ProblemReplies.of(error);
    response.setStatus(problem.status());
    problem.headers().forEach(response::setHeader);
    try {
      response.getOutputStream().write(HubJson.MAPPER.writeValueAsBytes(problem.json()));
    } catch (IOException clientGone) {
      // Nobody is left to read the problem.
    }
  }

  private static void writeProblem(Context context, ApiReply problem) {
    try {
      if (!context.res().isCommitted()) {
        // Jetty closes a connection with an unread body, so the client must not reuse it.
        if (hasUnreadBody(context)) {
          context.res().setHeader("Connection", "close");
        }
        ReplyWriter.write(context, problem);
      }
    } catch (IOException clientGone) {
      // Nobody is left to read the problem.
    }
  }

  private static boolean hasUnreadBody(Context context) throws IOException {
    // Asking for the body would make Jetty answer "100 Continue".
    return context.header("Expect") != null
        || ((context.req().getContentLengthLong() > 0
                || context.header("Transfer-Encoding") != null)
            && !context.req().getInputStream().isFinished());
  }

  @Override
  public void close() {
    streams.close();
    if (javalin != null) {
      javalin.stop();
    }
  }
}
