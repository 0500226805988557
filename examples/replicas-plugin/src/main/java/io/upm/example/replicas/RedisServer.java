package io.upm.example.replicas;

import module java.base;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.*;

/** A minimal Redis client, which opens a new connection for each command. */
record RedisServer(String host, int port, Optional<Password> password) {
  private static final int TIMEOUT_MILLIS = 1000;

  static int port(Instance instance) {
    return instance.ports().getOrDefault(ReplicasPlugin.PORT.name(), ReplicasPlugin.PORT.number());
  }

  static Path data(Instance instance) {
    return instance.layout().data().resolve("redis");
  }

  /**
   * Returns the file with the credentials. It is written at each start with mode 0600, so that the
   * rendered configuration has no password.
   */
  static Path accounts(Instance instance) {
    return instance.layout().run().resolve("accounts.conf");
  }

  /** Returns the server in the agent's own Pod. */
  static RedisServer local(Instance instance, Accounts accounts) {
    return at("127.0.0.1", instance, accounts);
  }

  static RedisServer at(String host, Instance instance, Accounts accounts) {
    return new RedisServer(host, port(instance), accounts.password(user(instance)));
  }

  static String user(Instance instance) {
    return instance.user(ReplicasPlugin.USER);
  }

  /** Returns the fields of {@code INFO} by name. */
  Map<String, String> info() throws IOException {
    return call("INFO")
        .lines()
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (one, other) -> one));
  }

  /** Sends a command and returns the reply. An error reply is thrown as an exception. */
  String call(String... command) throws IOException {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      if (password.isPresent()) {
        send(socket, "AUTH", password.get().reveal());
        answer(in);
      }
      send(socket, command);
      return answer(in);
    }
  }

  /** Sends a command, and reports a failure as a retryable {@link PluginException}. */
  String callOrFail(String... command) {
    try {
      return call(command);
    } catch (IOException e) {
      throw PluginException.retryable(
          ("%s failed to run %s: %s".formatted(host, command[0], e.getMessage()))
              .formatted(host, command[0], e.getMessage()),
          e);
    }
  }

  private static void send(Socket socket, String... words) throws IOException {
    var out = new ByteArrayOutputStream();
    out.writeBytes("*%d\r\n".formatted(words.length).getBytes(StandardCharsets.UTF_8));
    for (String word : words) {
      byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
      out.writeBytes("$%d\r\n".formatted(bytes.length).getBytes(StandardCharsets.UTF_8));
      out.writeBytes(bytes);
      out.writeBytes("\r\n".getBytes(StandardCharsets.UTF_8));
    }
    socket.getOutputStream().write(out.toByteArray());
  }

  private static String answer(DataInputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
      line.append((char) next);
    }
    String text = line.substring(1).strip();
    return switch (line.charAt(0)) {
      case '-' -> throw new IOException(text);
      case '$' -> new String(in.readNBytes(Integer.parseInt(text)), StandardCharsets.UTF_8);
      default -> text;
    };
  }
}
