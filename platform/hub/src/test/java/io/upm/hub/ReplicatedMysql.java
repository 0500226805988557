package io.upm.hub;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A source and a semi-synchronous replica, behind a proxy that stands in for their Service. */
final class ReplicatedMysql implements AutoCloseable {
  final TestMysql source = new TestMysql();
  final TestMysql replica = new TestMysql();

  private final ServerSocket service;
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private volatile int target = source.port;

  ReplicatedMysql() throws IOException {
    replica.replicateFrom(source);
    service = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
    Thread.startVirtualThread(this::acceptAll);
  }

  Map<String, String> createStore(Path files) {
    var variables = new HashMap<>(source.createStore(files));
    variables.put("UPM_HUB_MYSQL_PORT", String.valueOf(service.getLocalPort()));
    return variables;
  }

  /** From now on, commits wait on the source, and don't reach the replica. */
  void stopReplication() {
    replica.execute("STOP REPLICA IO_THREAD");
  }

  void replicateAgain() {
    replica.startReplication();
  }

  void awaitHangingCommit() {
    await("a commit that waits for the replica")
        .until(() ->
            source.query("SHOW STATUS LIKE 'Rpl_semi_sync_source_wait_sessions'").equals("1"));
  }

  /** Sends new connections to the replica, once it is writable. Open ones stay where they are. */
  void promoteReplica() {
    replica.promote();
    target = replica.port;
  }

  void breakConnections() {
    for (Socket client : clients) {
      try {
        client.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket client = service.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void serve(Socket client) {
    clients.add(client);
    try (client;
        var server = new Socket(InetAddress.getLoopbackAddress(), target)) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      Thread.startVirtualThread(() -> copy(server, client));
      copy(client, server);
    } catch (IOException unreachable) {
      // The client sees a closed connection.
    } finally {
      clients.remove(client);
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other side sees a closed connection.
    }
  }

  @Override
  public void close() throws IOException {
    service.close();
    source.close();
    replica.close();
  }
}
