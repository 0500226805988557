package io.upm.plugin.mysql.config;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.ConfigTemplates;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Renders {@code my.cnf}. */
public final class MysqlConfig implements ConfigRenderer {
  /** There is one template for each release series. */
  private final ConfigTemplates templates = new ConfigTemplates(MysqlConfig.class);

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    int units = instance.identity().ordinal() + 1;
    return new ConfigCheck(input, MysqlEngine.MINIMUM)
        .parameters(
            MysqlParameters.open(instance.version()),
            values ->
                Stream.of(
                        DefaultTimeZone.check(values),
                        UpmParameters.check(input),
                        UnlistedOptions.check(values))
                    .flatMap(List::stream)
                    .toList())
        .then(() -> sizing(input).problems())
        .require(units <= ServerId.MAX_UNITS, "spec.units", units, "at most " + ServerId.MAX_UNITS)
        .socket(MysqlDataLayout.of(instance).socketX())
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    String series =
        MysqlEngine.DESCRIPTOR
            .seriesOf(instance.version())
            .map(EngineSeries::name)
            .orElseThrow(() -> new IllegalArgumentException("version " + instance.version()));
    var values = new HashMap<String, Object>();
    values.put("unit", instance.identity().unit());
    values.put("server_id", ServerId.of(instance.identity()));
    values.put("report_host", OptionValue.of(instance.identity().host()));
    values.put("port", MysqlEngine.port(instance, MysqlEngine.MYSQL));
    values.put("mysqlx_port", MysqlEngine.port(instance, MysqlEngine.MYSQLX));
    values.put("files", files(MysqlDataLayout.of(instance)));
    values.put("replicates", MysqlEngine.replicates(instance.mode()));
    values.put("in_group", instance.mode().equals(MysqlEngine.GROUP_REPLICATION));
    values.put("group_name", GroupIdentity.name(instance.identity()));
    values.put("group_address", OptionValue.of(GroupIdentity.address(instance)));
    values.put("sized", options(sizing(input).values()));
    values.put("set", options(userOptions(input)));
    String text = templates.render("my-" + series + ".cnf.peb", values);
    var files = new ArrayList<>(List.of(new ConfigFile(MysqlDataLayout.OPTIONS, text, false)));
    files.addAll(UpmParameters.render(input.parameters()));
    return files;
  }

  private static Map<String, String> userOptions(ConfigInput input) {
    ParameterCatalog listed = MysqlParameters.of(input.instance().version());
    var options = new TreeMap<String, String>();
    UpmParameters.toServerOptions(input.parameters())
        .forEach((name, value) -> {
          if (listed.find(name).isPresent()) {
            options.put(name, value);
          } else {
            options.put(UnlistedOptions.variableName(name), UnlistedOptions.value(value));
          }
        });
    return options;
  }

  private static MysqlSizing sizing(ConfigInput input) {
    return new MysqlSizing(input.instance(), input.parameters());
  }

  private static Map<String, String> files(MysqlDataLayout layout) {
    return Map.of(
        "data", OptionValue.of(layout.server().toString()),
        "binlog", OptionValue.of(layout.binaryLogs().resolve("binlog").toString()),
        "relaylog", OptionValue.of(layout.relayLogs().resolve("relay").toString()),
        "tmp", OptionValue.of(layout.temporary().toString()),
        "slow_log", OptionValue.of(layout.slowLog().toString()),
        "general_log", OptionValue.of(layout.generalLog().toString()),
        "socket", OptionValue.of(layout.socket().toString()),
        "mysqlx_socket", OptionValue.of(layout.socketX().toString()),
        "pid", OptionValue.of(layout.pidFile().toString()));
  }

  private static Map<String, String> options(Map<String, String> values) {
    var options = new LinkedHashMap<String, String>();
    values.forEach((name, value) ->
        options.put(
            optionName(name),
            OptionValue.of(name.equals(DefaultTimeZone.PARAMETER) ? value.strip() : value)));
    return options;
  }

  /** Validating the file loads no plugins, so their variables would be unknown. */
  private static String optionName(String parameter) {
    return UnlistedOptions.isOfPlugin(parameter) ? "loose_" + parameter : parameter;
  }
}
