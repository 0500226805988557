package io.upm.runtime.agent;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioChannelOption;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.upm.api.Names;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.pki.IssuedCertificate;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Creates gRPC channels to agents. They share two event loop threads and the runtime's certificate,
 * which is renewed when a channel is created after its renewal time.
 */
final class AgentChannels implements AutoCloseable {
  /** The gRPC port of agents. */
  static final int PORT = Names.AGENT_GRPC_PORT;

  private static final int EVENT_LOOPS = 2;
  private static final int CONNECT_MILLIS = 2000;

  /**
   * Larger than any report. It is fixed, because automatic window sizing costs a ping per message.
   */
  private static final int WINDOW_BYTES = 256 << 10;

  /** The idle time before the first TCP keepalive probe, and the interval between probes. */
  private static final int KEEPALIVE_SECONDS = 1;

  /** With this many unanswered probes, a partitioned node is detected in 3 s. */
  private static final int KEEPALIVE_PROBES = 2;

  private record Identity(SslContext context, Instant renewAfter, String caBundle) {}

  private final CertificateAuthority authority;
  private final InstantSource clock;
  private final int port;
  private final ClientInterceptor gate;
  private final NioEventLoopGroup eventLoops =
      new NioEventLoopGroup(EVENT_LOOPS, Thread.ofPlatform().daemon().name("agents-", 0).factory());
  private final ExecutorService callbacks =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("agent-callback").factory());
  private final ReentrantLock renewalLock = new ReentrantLock();
  private @Nullable Identity identity;

  /**
   * @param beforeCall blocks until agents may be called
   */
  AgentChannels(
      CertificateAuthority authority, InstantSource clock, int port, Runnable beforeCall) {
    this.gate =
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            beforeCall.run();
            return next.newCall(method, options);
          }
        };
    this.authority = authority;
    this.clock = clock;
    this.port = port;
  }

  /**
   * Opens a channel to this Unit's agent. The server must present the Unit's certificate.
   *
   * @throws IllegalArgumentException if the address is not an IP address
   */
  ManagedChannel open(UnitKey unit, AgentTarget target) {
    var address = new InetSocketAddress(InetAddress.ofLiteral(target.address()), port);
    return NettyChannelBuilder.forAddress(address)
        .eventLoopGroup(eventLoops)
        .channelType(NioSocketChannel.class)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
        .withOption(ChannelOption.SO_KEEPALIVE, true)
        .withOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEPALIVE_SECONDS)
        .withOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEPALIVE_SECONDS)
        .withOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEPALIVE_PROBES)
        .flowControlWindow(WINDOW_BYTES)
        .sslContext(context())
        .overrideAuthority(unit.name() + "." + unit.namespace() + ".upm")
        .proxyDetector(destination -> null)
        .disableRetry()
        .intercept(gate)
        .executor(callbacks)
        .build();
  }

  @Override
  public void close() {
    callbacks.shutdown();
    eventLoops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private SslContext context() {
    renewalLock.lock();
    try {
      Identity current = identity;
      if (current == null
          || !current.caBundle().equals(authority.caCertificatePem())
          || !clock.instant().isBefore(current.renewAfter())) {
        current = issue();
        identity = current;
      }
      return current.context();
    } finally {
      renewalLock.unlock();
    }
  }

  /** Uses the JDK's TLS, because the native provider unpacks a library into the file system. */
  private Identity issue() {
    IssuedCertificate certificate = authority.forRuntime();
    try {
      SslContextBuilder builder =
          GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
              .keyManager(stream(certificate.certificate()), stream(certificate.privateKey()))
              .trustManager(stream(certificate.caCertificate()));
      return new Identity(builder.build(), certificate.renewAfter(), certificate.caCertificate());
    } catch (SSLException e) {
      throw new IllegalStateException("the runtime's own certificate can't be used", e);
    }
  }

  private static InputStream stream(String pem) {
    return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
  }
}
