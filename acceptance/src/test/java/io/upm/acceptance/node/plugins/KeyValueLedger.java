package io.upm.acceptance.node.plugins;

import io.upm.acceptance.node.support.Ledger;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes numbers to the engine of the plugin template. It can't list its keys, so the test keeps
 * the numbers that it has sent.
 */
record KeyValueLedger(String host, Set<Long> sent) implements Ledger {
  KeyValueLedger(String host) {
    this(host, ConcurrentHashMap.newKeySet());
  }

  @Override
  public void prepare() {}

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    var socket = new Socket();
    socket.connect(new InetSocketAddress(host, 7070), connectMillis);
    socket.setSoTimeout(answerMillis);
    return new Session(
        socket,
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)),
        sent);
  }

  private record Session(Socket socket, BufferedReader answers, Set<Long> sent) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      sent.add(number);
      return "OK".equals(ask("SET " + number + " x")) ? Answer.SAFE : Answer.REFUSED;
    }

    @Override
    public boolean has(long number) throws IOException {
      return "VALUE x".equals(ask("GET " + number));
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      var found = new HashSet<Long>();
      for (long number : sent) {
        if (number >= first && has(number)) {
          found.add(number);
        }
      }
      return found;
    }

    private String ask(String command) throws IOException {
      socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      return answers.readLine();
    }

    @Override
    public void close() {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
