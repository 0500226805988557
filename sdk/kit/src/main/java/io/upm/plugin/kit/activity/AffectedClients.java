package io.upm.plugin.kit.activity;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.engine.RevisedDefault;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lists the connected clients that the adoption of a default would affect, for {@code upm
 * adopt-defaults}.
 *
 * @param finders the engine's part, by the name of the default
 */
public record AffectedClients(Map<String, Finder> finders)
    implements AgentAction<AffectedClients.Parameters> {
  /** The result is stored in a status. */
  private static final int MAX_LINES = 50;

  /** The action has no parameters. */
  public record Parameters() {}

  /**
   * One connection.
   *
   * @param user empty if it has no login, or if the server doesn't say
   * @param address the client's host, without its port
   */
  public record Client(String user, String address) {
    private String describe() {
      return user.isEmpty() ? address : user + " from " + address;
    }
  }

  /** Asks the unit's server about one default. */
  @FunctionalInterface
  public interface Finder {
    /** Returns the affected connections, without those of UPM itself. */
    Collection<Client> find(ActionContext context);
  }

  public AffectedClients {
    finders = Map.copyOf(finders);
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        RevisedDefault.AFFECTED_CLIENTS_ACTION,
        Parameters.class,
        false,
        ActionDescriptor.Engine.ANY,
        false);
  }

  @Override
  public String description() {
    return "Lists the connected clients that upm adopt-defaults would affect.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    var values = new TreeMap<String, String>();
    finders.forEach((name, finder) -> values.put(name, describe(finder.find(context))));
    return new ActionResult("The connected clients were checked.", values);
  }

  /** Returns a line for each user and address, with the number of its connections. */
  static String describe(Collection<Client> clients) {
    Map<String, Long> counts =
        clients.stream()
            .collect(Collectors.groupingBy(Client::describe, TreeMap::new, Collectors.counting()));
    String lines =
        counts.entrySet().stream()
            .limit(MAX_LINES)
            .map(one ->
                one.getValue() == 1
                    ? one.getKey()
                    : "%s (%d connections)".formatted(one.getKey(), one.getValue()))
            .collect(Collectors.joining("\n"));
    return counts.size() > MAX_LINES
        ? lines + "\nand %d more".formatted(counts.size() - MAX_LINES)
        : lines;
  }
}
