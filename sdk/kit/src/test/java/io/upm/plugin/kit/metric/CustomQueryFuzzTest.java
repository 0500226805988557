package io.upm.plugin.kit.metric;

import io.upm.testkit.fuzz.Fuzzer;
import org.junit.jupiter.api.Test;

class CustomQueryFuzzTest {

  @Test
  void theParameter() {
    Fuzzer.of(
            "-- metric: open_orders\n-- database: shop\nSELECT 1 AS value; -- done\n\n  -- metric: b\nSELECT 'c';")
        .mayThrow(IllegalArgumentException.class)
        .runWithText(CustomQuery::parseAll);
  }
}
