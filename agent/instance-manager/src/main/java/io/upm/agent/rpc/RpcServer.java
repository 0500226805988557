package io.upm.agent.rpc;

import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.okhttp.OkHttpServerBuilder;
import io.upm.agent.action.Operations;
import io.upm.agent.document.DocumentStore;
import io.upm.agent.plugin.PluginSlot;
import io.upm.agent.plugin.PluginStore;
import io.upm.agent.report.StatusHolder;
import io.upm.agent.scrape.ActivityReader;
import io.upm.agent.store.Mover;
import io.upm.agent.supervise.PluginProbation;
import io.upm.agent.supervise.Supervisor;
import io.upm.agent.tree.AgentInstallation;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the agent's gRPC services on one port. Only the runtime may call them. */
public final class RpcServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);

  /**
   * How often the certificate files are checked. Kubernetes itself takes about a minute to update
   * them.
   */
  private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(5);

  /** Time for final reports, such as that the engine has stopped, to reach the clients. */
  private static final Duration SHUTDOWN_GRACE = Duration.ofMillis(250);

  private final TlsFiles tls;
  private final Server server;
  private final Thread reloader;

  /**
   * The components behind the services.
   *
   * @param documents the desired state
   * @param supervisor brings the engine to that state
   * @param board the observed state
   * @param store the stored plugins
   * @param slot the active plugin
   * @param probation activates other plugins
   * @param operations runs actions
   * @param mover accesses object stores
   * @param activity reads the engine's sessions
   * @param tree the installation that the agent runs from; empty if it cannot upgrade itself
   */
  public record Services(
      DocumentStore documents,
      Supervisor supervisor,
      StatusHolder board,
      PluginStore store,
      PluginSlot slot,
      PluginProbation probation,
      Operations operations,
      Mover mover,
      ActivityReader activity,
      Optional<AgentInstallation> tree) {}

  private RpcServer(TlsFiles tls, Server server) {
    this.tls = tls;
    this.server = server;
    this.reloader = Thread.ofVirtual().name("certificates").unstarted(this::reloadCertificates);
  }

  /** Returns when the server's certificate expires. */
  public Instant certificateExpiry() {
    return tls.expiry();
  }

  /**
   * Starts the server.
   *
   * @param certificates directory with {@code tls.crt}, {@code tls.key} and {@code ca.crt}
   * @param port port on all addresses; 0 for any free port
   * @param version version of the agent
   */
  public static RpcServer start(Services services, Path certificates, int port, String version)
      throws IOException, GeneralSecurityException {
    return start(
        List.of(
            new InstanceEndpoint(
                services.documents(),
                services.supervisor(),
                services.board(),
                new AgentReports(version, services.tree())),
            new PluginEndpoint(services.store(), services.slot(), services.probation()),
            new ActionEndpoint(services.operations()),
            new ActivityEndpoint(services.activity()),
            new StoreEndpoint(services.mover())),
        certificates,
        port);
  }

  /** Starts a server that only streams status reports, for a degraded agent. */
  public static RpcServer startStatusOnly(
      StatusHolder board, Path certificates, int port, String version)
      throws IOException, GeneralSecurityException {
    return start(
        List.of(new WatchEndpoint(board, new AgentReports(version, Optional.empty()))),
        certificates,
        port);
  }

  private static RpcServer start(List<BindableService> services, Path certificates, int port)
      throws IOException, GeneralSecurityException {
    var tls = new TlsFiles(certificates);
    tls.load();
    Server server =
        OkHttpServerBuilder.forPort(port, tls.credentials())
            .executor(Executors.newVirtualThreadPerTaskExecutor())
            .intercept(new RuntimeAuthInterceptor())
            .keepAliveTime(30, TimeUnit.SECONDS)
            .keepAliveTimeout(10, TimeUnit.SECONDS)
            .permitKeepAliveTime(2, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true)
            .addServices(services.stream().map(BindableService::bindService).toList())
            .build()
            .start();
    var started = new RpcServer(tls, server);
    started.reloader.start();
    LOG.info("gRPC server is listening on port {}", server.getPort());
    return started;
  }

  public int port() {
    return server.getPort();
  }

  @Override
  public void close() {
    reloader.interrupt();
    server.shutdown();
    try {
      server.awaitTermination(SHUTDOWN_GRACE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    server.shutdownNow();
  }

  private void reloadCertificates() {
    try {
      while (true) {
        Thread.sleep(RELOAD_INTERVAL);
        try {
          tls.load();
        } catch (IOException | GeneralSecurityException e) {
          LOG.warn("cannot reload the certificate, keeping the current one: {}", e.getMessage());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
