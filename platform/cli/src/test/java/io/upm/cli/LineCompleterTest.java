package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.completion.LineCompleter;
import io.upm.cli.train.CacheTraining;
import io.upm.runtime.train.TrainingCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init") // set before all tests
class LineCompleterTest {
  private static TrainingCluster cluster;
  private static Path kubeconfig;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    cluster = CacheTraining.startCluster();
    cluster.applyManifest(
        """
        apiVersion: v1
        kind: Namespace
        metadata: {name: shop}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: carts, namespace: shop}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Engine
        metadata: {name: acme-1.0.0}
        spec: {type: acme}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Engine
        metadata: {name: odd-1.0.0}
        spec: {type: "a;b"}
        """);
    kubeconfig = cluster.writeKubeconfig(folder);
    // The training run needs this too. It also loads the client before any timeout applies.
    ToolRun.of("status", "orders", "--kubeconfig", kubeconfig.toString()).expect(0);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sta^                        | standby start status :4
          get^                        | get :4
          help sw^                    | switchover :4
          plugin pu^                  | pull push :4
          --con^                      | --context :4
          scale x --u^                | --units :4
          get -o y^                   | yaml :4
          plan -f ^                   | :0
          status ^                    | orders :4
          status orders ^             | :4
          restart --wait ^            | orders orders-0 :4
          switchover orders --to=^    | orders-0 :4
          get units ^                 | orders-0 :4
          -n shop standby hold ^      | carts :4
          backup -nshop ^             | carts :4
          -n ^                        | shop :4
          get --namespace=s^          | shop :4
          get --context ^             | training :4
          create ^                    | acme :4
          create acme ^               | :4
          cluster remove ^            | :4
          nonsense ^                  | :4
          status --context missing ^  | :4
          """)
  void completesAtTheCursor(String line, String expected) {
    List<String> words =
        List.of(("--kubeconfig " + kubeconfig + " " + line.replace("^", "")).split(" ", -1));
    var out = new StringWriter();

    LineCompleter.print(UpmCli.commandLineToComplete(words).setOut(new PrintWriter(out)), words);

    assertThat(out.toString().lines()).containsExactly(expected.split(" "));
  }
}
