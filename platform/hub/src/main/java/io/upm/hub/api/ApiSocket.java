package io.upm.hub.api;

import java.io.IOException;

/** A WebSocket that a client has opened. It carries binary messages, and has no user. */
public interface ApiSocket {
  /** Serves the sockets of one path. It must authenticate them itself. */
  @FunctionalInterface
  interface Endpoint {
    Listener open(ApiSocket socket);
  }

  /** Is called by one thread at a time. */
  interface Listener {
    void onMessage(byte[] message);

    void onClose();
  }

  /** Returns the client's IP address. */
  String address();

  /** Returns when the message is written. */
  void send(byte[] message) throws IOException, InterruptedException;

  /** Drops the connection without waiting for the client. */
  void close();
}
