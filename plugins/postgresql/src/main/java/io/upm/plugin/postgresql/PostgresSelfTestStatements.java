package io.upm.plugin.postgresql;

import io.upm.spi.engine.SelfTestProfile;

/** The statements of {@code upm selftest}. Each row is a transaction. */
final class PostgresSelfTestStatements {
  private PostgresSelfTestStatements() {}

  static SelfTestProfile profile() {
    return SelfTestProfile.of(
            "CREATE TABLE public.selftest (id text PRIMARY KEY);",
            SelfTestProfile.Write.of("{rows}", "INSERT INTO public.selftest VALUES ('{row}');"),
            "SELECT id FROM public.selftest;")
        .withClock("SELECT extract(epoch FROM clock_timestamp());");
  }
}
