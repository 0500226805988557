package io.upm.plugin.kit.topology;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.topology.SetView;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import java.util.List;

/** A server in a spec, for engines that need only its name and address. */
public record ListedServer(
    @JsonPropertyDescription("Name of the server. For a Unit, the Unit's name.") @NotBlank
        String name,
    @JsonPropertyDescription("DNS name or address.") @NotBlank String host,
    @JsonPropertyDescription("Port for clients.") @Min(1) @Max(65535) int port)
    implements Participant {
  /** Returns the units of a UnitSet in ordinal order. */
  public static List<ListedServer> of(SetView set) {
    return set.units().stream()
        .map(unit -> new ListedServer(unit.name(), unit.host(), unit.port()))
        .toList();
  }
}
