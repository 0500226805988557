package io.upm.plugin.mysql.assumption;

import io.upm.plugin.mysql.it.MysqlUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks all assumptions on a source and a replica of each release series. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.upm.plugin.mysql.assumption.Pair#ofEachVersion")
record AssumptionsIT(Pair pair)
    implements AboutAccounts,
        AboutReadOnly,
        AboutReplicas,
        AboutTheBinaryLog,
        AboutVariables,
        AboutWhatIsForgotten {
  @Override
  public MysqlUnit server() {
    return pair.server();
  }

  @AfterEach
  void open() {
    pair.open();
  }
}
