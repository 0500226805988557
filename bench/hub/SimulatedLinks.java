import io.upm.link.client.LinkClient;
import io.upm.link.client.MemoryLinkStore;
import io.upm.link.gateway.ApiServerClient;
import io.upm.link.gateway.KubernetesGateway;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Starts a link for each join token on the standard input. Each has watches of its own, on the same
 * API server.
 *
 * <p>Usage: {@code SimulatedLinks HUB KUBECONFIG}
 */
public final class SimulatedLinks {
  private SimulatedLinks() {}

  public static void main(String[] arguments) {
    var server =
        new ApiServerClient(ApiServerClient.configuration(Optional.of(Path.of(arguments[1]))));
    for (String token = IO.readln(); token != null; token = IO.readln()) {
      LinkClient.start(
          new KubernetesGateway(server, Optional.empty()),
          new MemoryLinkStore().join(URI.create(arguments[0]), token));
    }
    System.exit(0);
  }
}
