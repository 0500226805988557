package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.BackupBucket;
import io.upm.testkit.scenario.CommandResult;
import io.upm.testkit.scenario.ScenarioSet;
import io.upm.testkit.scenario.ScenarioSuite;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scenario suite with this checkout's tool and an S3 server on this machine. A subclass
 * declares its tags itself, because the test runner reads them from its source file.
 */
public abstract class NodeScenarios extends ScenarioSuite {
  public static final int TIMEOUT_MILLIS = 10_000;

  @TempDir private static Path storeDirectory;
  private HostStore store;

  /** Returns the client for the server or Service at that address. */
  public abstract Ledger ledger(ScenarioSet set, String address);

  /**
   * Returns the example with a small CPU request, because two suites share the nodes and each has
   * up to six units.
   */
  public static String example(String file) throws IOException {
    return SmokeScenario.withSmallCpuRequest(SmokeScenario.example(file));
  }

  public static Applicability<UnitOperation> handshakeAtPort(int port) {
    return Applicability.of((set, unit) -> {
      try (var socket =
          (SSLSocket) SSLSocketFactory.getDefault().createSocket(set.address(unit), port)) {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        // The server has sent its self-signed certificate when the client rejects it.
        assertThatThrownBy(socket::startHandshake).hasCauseInstanceOf(CertificateException.class);
      }
    });
  }

  @Override
  public IdWriter openWriter(ScenarioSet set) throws Exception {
    Ledger ledger = ledger(set, set.readWriteAddress());
    ledger.prepare();
    return writerOf(set, ledger);
  }

  public static IdWriter writerOf(ScenarioSet set, Ledger ledger) throws IOException {
    Ledger.Page page = ledger.open(TIMEOUT_MILLIS / 3, TIMEOUT_MILLIS / 3);
    return new IdWriter() {
      @Override
      public void write(long id) throws IOException {
        Ledger.Answer answer = page.write(id);
        // A single unit has no replica that could confirm a write.
        if (answer == Ledger.Answer.REFUSED
            || (answer == Ledger.Answer.TAKEN && set.units().size() > 1)) {
          throw new IOException("The write was not confirmed: " + answer);
        }
      }

      @Override
      public void close() {
        page.close();
      }
    };
  }

  @Override
  public Set<Long> read(ScenarioSet set, String unit) throws IOException {
    try (Ledger.Page page = ledger(set, set.address(unit)).open(TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
      return page.from(0);
    }
  }

  @Override
  protected BackupBucket bucket() throws IOException {
    if (store == null) {
      String apiServer =
          Config.fromKubeconfig(new File(System.getenv("UPM_KUBECONFIG"))).getMasterUrl();
      store = HostStore.start(URI.create(apiServer).getHost(), storeDirectory);
    }
    return store.bucket();
  }

  @AfterAll
  public void stopStore() {
    if (store != null) {
      store.close();
    }
  }

  @Override
  protected List<String> storageClasses() {
    List<String> chosen = super.storageClasses();
    return chosen.isEmpty() ? List.of("standard", "host-path") : chosen;
  }

  @Override
  protected List<Path> toolDirectories() {
    return List.of(
        Path.of("..").toAbsolutePath().normalize(),
        Path.of(Tool.kubectl()).toAbsolutePath().getParent());
  }

  @Override
  protected CommandResult status(ScenarioSet set) {
    return operate(set, "status", set.name());
  }

  @Override
  protected CommandResult operate(ScenarioSet set, String... arguments) {
    Tool.Result result =
        new Tool(set.namespace())
            .runInProcess(arguments[0], Arrays.copyOfRange(arguments, 1, arguments.length));
    return new CommandResult(result.code(), result.out() + result.err());
  }
}
