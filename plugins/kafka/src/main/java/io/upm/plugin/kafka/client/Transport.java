package io.upm.plugin.kafka.client;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;

/** The layer between a TCP connection and Kafka's protocol: TLS or none. */
public interface Transport {
  Transport PLAINTEXT = (connected, _) -> connected;

  /** Returns the socket to send requests on. Closing the given one ends both. */
  Socket over(Socket connected, String host) throws IOException, GeneralSecurityException;
}
