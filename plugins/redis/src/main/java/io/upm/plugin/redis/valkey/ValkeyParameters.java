package io.upm.plugin.redis.valkey;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.redis.RedisEdition;
import io.upm.spi.config.Parameter;
import java.util.List;
import java.util.stream.Stream;

/** Valkey's parameters: those of Redis at the fork, except for the ones in this package's table. */
public final class ValkeyParameters {
  private ValkeyParameters() {}

  public static List<Parameter> derivedFrom(List<Parameter> redis) {
    List<Parameter> own = ParameterTable.read(ValkeyParameters.class);
    List<String> replaced = own.stream().map(Parameter::name).toList();
    Stream<Parameter> inherited =
        redis.stream()
            .filter(
                one -> one.served().by(RedisEdition.FORK_POINT) && !replaced.contains(one.name()));
    return Stream.concat(own.stream(), inherited).toList();
  }
}
