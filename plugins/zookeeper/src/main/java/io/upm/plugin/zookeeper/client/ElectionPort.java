package io.upm.plugin.zookeeper.client;

import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;

/**
 * What a member does with a TLS handshake from another member. It answers even without a leader.
 */
public enum ElectionPort {
  ACCEPTS_TLS,
  REFUSES_TLS,
  /** It accepted the connection, but didn't answer in time. */
  SILENT,
  /** Its server is stopped, or can't be reached. */
  CLOSED;

  private static final int TIMEOUT_MILLIS = 2000;

  /** Repeats a refused handshake, because a member that stops or is reconfigured drops one too. */
  public static ElectionPort ask(String host) {
    ElectionPort first = tryHandshake(host);
    return first == REFUSES_TLS ? tryHandshake(host) : first;
  }

  /** Sends nothing else, so the certificate needn't be verified. */
  private static ElectionPort tryHandshake(String host) {
    boolean connected = false;
    try (var socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(host, ZookeeperEngine.ELECTION.number()), TIMEOUT_MILLIS);
      connected = true;
      socket.setSoTimeout(TIMEOUT_MILLIS);
      ServerTrust.ANY.startTls(socket, host).startHandshake();
      return ACCEPTS_TLS;
    } catch (IOException e) {
      if (!connected) {
        return CLOSED;
      }
      return e instanceof SocketTimeoutException ? SILENT : REFUSES_TLS;
    }
  }
}
