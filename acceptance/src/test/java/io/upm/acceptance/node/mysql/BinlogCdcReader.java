package io.upm.acceptance.node.mysql;

import com.github.shyiko.mysql.binlog.BinaryLogClient;
import com.github.shyiko.mysql.binlog.event.Event;
import com.github.shyiko.mysql.binlog.event.EventData;
import com.github.shyiko.mysql.binlog.event.TableMapEventData;
import com.github.shyiko.mysql.binlog.event.WriteRowsEventData;
import com.github.shyiko.mysql.binlog.network.SSLMode;
import com.github.shyiko.mysql.binlog.network.ServerException;
import io.upm.acceptance.node.support.CdcReader;
import io.upm.acceptance.node.support.DatabaseClient;
import java.net.Socket;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Streams the binary log from a GTID set, with Debezium's client library. It reads from a replica,
 * as the manual advises. A re-cloned replica has no earlier logs, so the source is the last resort.
 */
final class BinlogCdcReader extends CdcReader {
  private static final int FATAL_ERROR_READING_BINLOG = 1236;

  private final MysqlApplication application;
  private final Supplier<List<String>> replicas;
  private final UnaryOperator<String> addressOfUnit;
  private final Map<Long, String> tableNames = new HashMap<>();
  private volatile String position;

  BinlogCdcReader(
      MysqlApplication application,
      Supplier<List<String>> replicas,
      UnaryOperator<String> addressOfUnit) {
    super(application);
    this.application = application;
    this.replicas = replicas;
    this.addressOfUnit = addressOfUnit;
  }

  @Override
  protected void resetPosition() throws SQLException {
    try (var connection = application.connect();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT @@gtid_executed")) {
      rows.next();
      position = rows.getString(1);
    }
  }

  @Override
  protected void stream() throws Exception {
    Exception unavailable = null;
    for (String replica : replicas.get()) {
      try {
        streamFrom(addressOfUnit.apply(replica));
        return;
      } catch (LostPosition _) {
        // Another server may still have these logs.
      } catch (Exception e) {
        unavailable = e;
      }
    }
    if (unavailable != null) {
      throw unavailable;
    }
    streamFrom(application.address().get());
  }

  private void streamFrom(String address) throws Exception {
    var client =
        new BinaryLogClient(
            address, DatabaseClient.PORT, application.user(), application.password().get());
    var failure = new AtomicReference<Exception>();
    client.setSSLMode(SSLMode.REQUIRED);
    client.setKeepAlive(false);
    client.setConnectTimeout(MAX_SILENCE.toMillis());
    client.setGtidSet(position);
    client.registerEventListener(this::onEvent);
    client.registerLifecycleListener(
        new BinaryLogClient.AbstractLifecycleListener() {
          @Override
          public void onCommunicationFailure(BinaryLogClient source, Exception error) {
            failure.set(error);
          }
        });
    try (var socket = new Socket()) {
      socket.setSoTimeout((int) MAX_SILENCE.toMillis());
      client.setSocketFactory(() -> socket);
      client.connect();
    } finally {
      position = client.getGtidSet();
    }
    if (failure.get() instanceof ServerException refusal
        && refusal.getErrorCode() == FATAL_ERROR_READING_BINLOG
        && refusal.getMessage().contains("purged")) {
      throw new LostPosition(refusal);
    }
    if (failure.get() != null) {
      throw failure.get();
    }
  }

  private void onEvent(Event event) {
    EventData data = event.getData();
    if (data instanceof TableMapEventData table) {
      tableNames.put(table.getTableId(), table.getTable());
    } else if (data instanceof WriteRowsEventData insert
        && "numbered".equals(tableNames.get(insert.getTableId()))) {
      insert.getRows().forEach(row -> receive((Long) row[0]));
    }
  }

  /** MySQL keeps no record of a stopped reader, and a clone copies no binary logs. */
  @Override
  protected boolean mayLosePosition(Outcome outcome) {
    return outcome.step().has(Trait.STOPPED_CONSUMERS) && outcome.step().has(Trait.NEW_VOLUMES);
  }
}
