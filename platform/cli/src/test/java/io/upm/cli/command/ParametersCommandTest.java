package io.upm.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.cli.UpmCli;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.testing.AcmeEngine;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParametersCommandTest {
  @Test
  void saysWhatEachParameterMayBeAndWhenItIsInForce() {
    assertThat(
            ParametersCommand.lines(EngineManual.of(new AcmeEngine()), "1.2").stream()
                .map(line -> line.replaceAll(" {2,}", "|")))
        .contains(
            "PARAMETER|DEFAULT|TAKES EFFECT|ALLOWED",
            "checks|-|after a restart|one of OFF, ON, STRICT",
            "max_links|-|at once|a whole number from 1 to 1000",
            "page|16K|in a new set|bytes, or a number with K, M, G or T");
  }

  @Test
  void takesASeriesForItsLastVersion() {
    EngineManual manual = EngineManual.of(new AcmeEngine());

    assertThat(ParametersCommand.lines(manual, "1.x"))
        .isEqualTo(ParametersCommand.lines(manual, null))
        .hasSizeGreaterThan(3);
    assertThatThrownBy(() -> ParametersCommand.lines(manual, "7"))
        .hasMessageStartingWith(
            "VERSION: \"7\" is not allowed: use a supported version of ACME: 1.x (from");
  }

  @Test
  void saysThatThereIsNoPlugin(@TempDir Path folder) {
    var err = new StringWriter();
    int code =
        UpmCli.commandLine()
            .setErr(new PrintWriter(err))
            .execute("parameters", "none", "--plugins", folder.toString());

    assertThat(code).isEqualTo(3);
    assertThat(err.toString()).contains("no plugin for \"none\" was found in " + folder);
  }
}
