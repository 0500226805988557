package io.upm.plugin.kit.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Properties;
import javax.net.SocketFactory;

/**
 * A socket factory that enforces a login deadline for PostgreSQL's JDBC driver. The driver's own
 * timeouts count in seconds or need a thread, and it retries without TLS after a timeout. The
 * driver instantiates this class by name.
 */
public final class LoginSockets extends SocketFactory {
  /** The connection property that holds the deadline, as a {@link System#nanoTime} value. */
  public static final String DEADLINE = "upmDeadline";

  private final long deadline;

  public LoginSockets(Properties properties) {
    this.deadline = Long.parseLong(properties.getProperty(DEADLINE));
  }

  @Override
  public Socket createSocket() {
    return new LoginSocket();
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  private final class LoginSocket extends Socket {
    private volatile boolean hasDriversTimeout;

    @Override
    public void connect(SocketAddress address, int ignored) throws IOException {
      int left = (int) Math.min(Integer.MAX_VALUE, (deadline - System.nanoTime()) / 1_000_000);
      if (left <= 0) {
        throw new SocketTimeoutException("out of time");
      }
      super.connect(address, left);
      super.setSoTimeout(left);
    }

    @Override
    public void setSoTimeout(int milliseconds) throws SocketException {
      hasDriversTimeout = true;
      super.setSoTimeout(milliseconds);
    }

    /** The driver ignores a timeout that it hasn't set, as in a login without TLS, and reads on. */
    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
          try {
            return in.read(buffer, offset, length);
          } catch (SocketTimeoutException e) {
            throw hasDriversTimeout ? e : new IOException("the login timed out", e);
          }
        }
      };
    }
  }
}
