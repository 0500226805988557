package ${package};

import io.upm.plugin.kit.ParameterTable;
import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plugin's entry point, which is listed in {@code META-INF/services}. It describes the engine's
 * versions, port, volume and parameters.
 */
public final class KeyValuePlugin implements EnginePlugin {
  static final Port PORT = new Port("keyvalue", 7070, true);

  /** The minimum resources of a unit. The agent uses about 80 MiB of this memory. */
  static final Limits MINIMUM = new Limits(192L << 20, 50);

  private static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("${artifactId}", "Key-value store")
          // Supports versions from 12 up to, but not including, 14. They run in Debian's official
          // image.
          .series(EngineSeries.of("12", "12", "13", "debian:{version}"))
          .series(EngineSeries.of("13", "13", "14", "debian:{version}"))
          .port(PORT)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .userId(1000)
          .minimum(MINIMUM)
          .build();

  private static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(KeyValuePlugin.class));

  /** Sends each line of its input to the server, and prints the reply. */
  private static final String CLIENT =
      "perl -MIO::Socket::INET -e '*S = IO::Socket::INET->new(shift) or die;"
          + " while (<STDIN>) { s/\\n?\\z/\\n/; print S; print scalar <S> }' 127.0.0.1:";

  @Override
  public EngineDescriptor descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return PARAMETERS;
  }

  @Override
  public ConfigRenderer config() {
    return new KeyValueConfig(PARAMETERS);
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new KeyValueLifecycle();
  }

  /** Add backups and activity here. The page "Capabilities" of UPM's manual shows how. */
  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  /** The client that {@code upm connect} runs in the engine's container. */
  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    String script = CLIENT + KeyValueLifecycle.port(request.instance());
    return Optional.of(ClientShell.of(script, Map.of(), Map.of()));
  }
}
