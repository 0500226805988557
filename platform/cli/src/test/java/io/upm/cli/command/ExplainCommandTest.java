package io.upm.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import io.upm.cli.text.ManualText;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.engine.ToyZip;
import io.upm.runtime.testing.AcmeEngine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
  @TempDir private Path folder;

  private final ManualText text = new ManualText(EngineManual.of(new AcmeEngine()), "1.2");
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void listsModesActionsAndParameters() {
    assertThat(text.all().stream().map(line -> line.replaceAll(" {2,}", "|")))
        .contains(
            "ACME 1.x (plugin acme 1.0.0); versions: 1.x (from 1.0 to before 2.0), 2.x (from 2.0 to"
                + " before 3.0)",
            "pair|2|AcmePair|a source and replicas",
            "copy|running|no|Copies a shelf.",
            "tear|any|yes|takes page",
            "max_links|-|at once|a whole number from 1 to 1000",
            "page|16K|in a new set|bytes, or a number with K, M, G or T");
  }

  @Test
  void describesOneByItsNameHoweverItIsWritten() {
    assertThat(text.describe("Max-Links").orElseThrow())
        .containsExactly(
            "max_links: most links",
            "  allowed:      a whole number from 1 to 1000",
            "  default:      -",
            "  takes effect: at once",
            "  set with:     spec.parameters.max_links of the UnitSet");
    assertThat(text.describe("copy").orElseThrow())
        .contains("copy: Copies a shelf.", "  parameters:    shelf [page]");
    assertThat(text.describe("tear").orElseThrow())
        .contains("tear: an action that runs in the database's Pod");
    assertThat(text.describe("pair").orElseThrow()).contains("  units:    at least 2");
    assertThat(text.describe("max_link")).isEmpty();
    assertThat(text.suggestions("max_link")).isEqualTo(List.of("max_links"));
  }

  @Test
  void readsThePluginThatIsAtHand() throws IOException {
    ToyZip.sound("toy", "1.0.0", "1 2").write(folder.resolve("toy.zip"));

    assertThat(run("toy")).as(err.toString()).isZero();
    assertThat(out.toString()).startsWith("Toy 2.x (plugin toy 1.0.0); versions: 1.x");
    assertThat(run("toy", "1.2.3", "-o", "json")).isZero();
    assertThat(out.toString()).contains("\"type\" : \"toy\"");
    assertThat(run("toy", "links")).isEqualTo(3);
    assertThat(err.toString())
        .isEqualToIgnoringNewLines(
            "upm: no parameter, action or mode is named \"links\" in version 2.x. To list them all, omit NAME");
    assertThat(run("toy", "9")).isEqualTo(1);
    assertThat(err.toString())
        .contains("VERSION: \"9\" is not allowed: use a supported version of");
  }

  @Test
  void isStillAnotherNameOfPlan() {
    assertThat(run("-f", folder.resolve("none.yaml").toString(), "--context", "none")).isEqualTo(2);
    assertThat(err.toString()).contains("--context");
    assertThat(run()).isEqualTo(1);
    assertThat(err.toString()).contains("Missing required option: '--filename=FILE'");
  }

  private int run(String... words) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    var all = new ArrayList<>(List.of("explain", "--plugins", folder.toString()));
    all.addAll(List.of(words));
    return UpmCli.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(all.toArray(String[]::new));
  }
}
