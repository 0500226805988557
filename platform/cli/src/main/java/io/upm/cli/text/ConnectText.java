package io.upm.cli.text;

import io.upm.api.Names;
import io.upm.operations.StatusView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders how people and applications connect to a UnitSet. */
public final class ConnectText {
  private static final int MAX_SECRETS = 4;

  private ConnectText() {}

  /**
   * Returns the lines that end {@code upm create}. Applications connect through the proxy, if there
   * is one.
   *
   * @param user the user to suggest for the shell; empty for the administrator
   */
  public static List<String> afterCreation(StatusView view, Optional<String> user) {
    StatusView proxy = view.proxy();
    StatusView front = proxy == null ? view : proxy;
    var lines = new ArrayList<>(lines(view, user));
    if (proxy != null && user.isPresent()) {
      lines.add(1, "Through the proxy:  " + command(proxy.subject(), user));
    }
    String name = front.subject().name();
    (proxy == null
            ? Stream.of(Names.readWriteService(name), Names.service(name))
            : Stream.of(Names.service(name)))
        .flatMap(service -> front.services().stream().filter(row -> row.name().equals(service)))
        .limit(1)
        .forEach(row ->
            lines.add(
                "Host:               %s.%s.svc".formatted(row.name(), view.subject().namespace())));
    return lines;
  }

  private static String command(StatusView.Subject set, Optional<String> user) {
    return "upm connect %s -n %s%s"
        .formatted(set.name(), set.namespace(), user.map(" --user "::concat).orElse(""));
  }

  static List<String> lines(StatusView view, Optional<String> user) {

    var lines = new ArrayList<String>();
    lines.add("Shell:              " + command(view.subject(), user));
    List<String> secrets = view.connectionSecrets();
    if (!secrets.isEmpty()) {
      lines.add(
          "Connection Secrets: "
              + secrets.stream().limit(MAX_SECRETS).collect(Collectors.joining(", "))
              + (secrets.size() > MAX_SECRETS
                  ? " and %d more".formatted(secrets.size() - MAX_SECRETS)
                  : ""));
    }
    return lines;
  }
}
