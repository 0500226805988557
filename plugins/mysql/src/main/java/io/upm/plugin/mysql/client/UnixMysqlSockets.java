package io.upm.plugin.mysql.client;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.protocol.StandardSocketFactory;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * Connects the driver to a Unix socket. The driver instantiates this class by name, in the thread
 * that connects. Reads have no timeout, but end when the action is interrupted.
 */
public final class UnixMysqlSockets extends StandardSocketFactory {
  static final ScopedValue<Path> PATH = ScopedValue.newInstance();

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // The driver declares it.
  public <T extends Closeable> T connect(String host, int port, PropertySet properties, int timeout)
      throws IOException {
    SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(PATH.get()));
    rawSocket =
        new Socket() {
          // The driver needs an address to describe the connection.
          @Override
          public SocketAddress getRemoteSocketAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
          }

          @Override
          public InputStream getInputStream() {
            return Channels.newInputStream(channel);
          }

          @Override
          public OutputStream getOutputStream() {
            return Channels.newOutputStream(channel);
          }

          @Override
          public void shutdownInput() throws IOException {
            channel.shutdownInput();
          }

          @Override
          public void close() throws IOException {
            try (channel) {
              super.close();
            }
          }
        };
    return (T) rawSocket;
  }
}
