package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.acceptance.node.support.DisasterRecovery;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Disaster recovery with a WAL archive, and the manual's restore without UPM. */
@Tag("side-by-side")
@Tag("postgresql")
@Tag("docs")
class PostgresDisasterRecoveryIT extends DisasterRecovery {
  private static final Pattern SCRIPT = Pattern.compile("(?s)```sh\n(.*?) *```");
  private static final Duration LIMIT = Duration.ofMinutes(3);

  PostgresDisasterRecoveryIT() {
    super("postgresql");
  }

  @Override
  public List<String> client(String user, String password, String statement) {
    return List.of(
        "env",
        "PGPASSWORD=" + password,
        "psql",
        "-XqAt",
        "-h",
        "127.0.0.1",
        "-U",
        user,
        "-d",
        "shop",
        "-c",
        statement);
  }

  @Override
  public void awaitArchived() {
    String file =
        sql("orders", "orders-admin-connection", "SELECT pg_walfile_name(pg_switch_wal() - 1)");
    String done =
        "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '%s.done'".formatted(file);
    cluster.await(
        "the last WAL file is archived",
        () -> sql("orders", "orders-admin-connection", done).equals("1"));
  }

  /** MySQL's test restores without the set's manifests, so this one uses them. */
  @Override
  public List<String> latestRestore() {
    return List.of("upm restore orders -f", "kubectl apply -f shop.yaml");
  }

  /** The next test runs the command again, as its message advises. */
  @Test
  @Order(6)
  void aTimeAfterTheArchivesEndFailsAndLeavesTheSetEmpty() {
    Tool.Result result =
        upm(
            "restore",
            "orders",
            "-f",
            directory.resolve("orders.yaml").toString(),
            "--until",
            Instant.now().toString());

    assertThat(result.expect(1).err())
        .contains("the end of the archived WAL", "Run upm restore again");
  }

  /** The last step runs in a database's Pod, only because that has PostgreSQL's programs. */
  @Test
  @Order(8)
  void standardToolsRestoreWithoutUpm() throws IOException {
    assumeTrue(
        shell(
                "aws --version && zstd --version && xxh128sum --version && python3 -c 'import cryptography' && echo found || true")
            .contains("\nfound"),
        "the recipe needs aws, zstd, xxh128sum and Python's cryptography");
    List<String> steps =
        SCRIPT
            .matcher(Files.readString(Path.of("..", "docs", PAGE)))
            .results()
            .map(block -> block.group(1).indent(-3))
            .toList();
    Files.createSymbolicLink(
        directory.resolve("unpack-backup.py"),
        Path.of("..", "examples", "unpack-backup.py").toAbsolutePath());
    Files.writeString(
        directory.resolve("key"),
        Files.readString(directory.resolve("store.yaml"))
            .replaceFirst("(?s).*encryptionKey: (\\S+).*", "$1"));

    shell(
        steps
            .get(0)
            .replace(ENDPOINT, store.endpoint())
            .replace("/default/", "/" + lostNamespace + "/"));
    shell(steps.get(1).replace("20261122T020000Z-orders-0", backupBeforeTarget));
    Files.writeString(
        directory.resolve("recover.sh"),
        steps
                .get(2)
                .replace(
                    "2026-11-22 14:03:59+00",
                    target.toString().replace('T', ' ').replace("Z", "+00"))
            + "psql -h \"$PWD/data\" -U postgres -d shop -XAtc \"SELECT 'sum ' || sum(n) FROM t\" || cat log\npg_ctl -D data stop\n");
    String output =
        shell(
            ("tar -czf - base wal recover.sh | %s --kubeconfig \"$UPM_KUBECONFIG\" -n %s exec -i orders-0 -c postgresql --"
                    + " sh -ec 'mkdir /DATA_MOUNT/recipe; cd /DATA_MOUNT/recipe; tar -xzf -; sh -e recover.sh'")
                .formatted(Tool.kubectl(), cluster.namespace));

    assertThat(output).contains("sum 3\n");
  }

  private String shell(String script) {
    var command =
        List.of(
            "env",
            "AWS_ACCESS_KEY_ID=acceptance",
            "AWS_SECRET_ACCESS_KEY=" + store.secretKey(),
            "AWS_DEFAULT_REGION=us-east-1",
            "AWS_EC2_METADATA_DISABLED=true",
            "NO_PROXY=*",
            "no_proxy=*",
            "bash",
            "-ec",
            script);
    return Programs.run(directory, LIMIT, command).orFail(command).output();
  }
}
