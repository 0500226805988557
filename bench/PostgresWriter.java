import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Inserts a row every 10 ms through each address, and reconnects after an error. For each line of
 * its input, it prints each address's longest time without a write and its errors since the last line.
 * The arguments are a file with the password of the user app, and then NAME=HOST:PORT for each address.
 * With -DconnectionForEachRow=true, it waits 100 ms, and also notices a server that only refuses new connections.
 */
void main(String[] arguments) throws Exception {
  String password = Files.readString(Path.of(arguments[0]));
  List<Inserter> inserters =
      Stream.of(arguments).skip(1).map(one -> new Inserter(one.split("=")[0], one.split("=")[1], password)).toList();
  inserters.forEach(Thread.ofPlatform().daemon()::start);
  while (IO.readln() != null) {
    var parts = new ArrayList<String>();
    for (Inserter inserter : inserters) {
      parts.add(inserter.takeReport());
    }
    IO.println(String.join("; ", parts));
  }
}

static final class Inserter implements Runnable {
  private static final boolean CONNECTION_FOR_EACH_ROW = Boolean.getBoolean("connectionForEachRow");

  /** More logins than that would saturate the CPUs that the failover needs. */
  private static final Duration PAUSE = Duration.ofMillis(CONNECTION_FOR_EACH_ROW ? 100 : 10);

  private final String name;
  private final String url;
  private final String password;
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final Semaphore writes = new Semaphore(0);
  private final AtomicLong longestGap = new AtomicLong();
  private final AtomicLong errors = new AtomicLong();
  private long lastWrite = System.nanoTime();

  Inserter(String name, String address, String password) {
    this.name = name;
    this.url = "jdbc:postgresql://%s/app?connectTimeout=1&socketTimeout=30&prepareThreshold=0".formatted(address);
    this.password = password;
  }

  @Override
  public void run() {
    while (true) {
      try (Connection connection = DriverManager.getConnection(url, "app", password);
          PreparedStatement insert = connection.prepareStatement("INSERT INTO writes DEFAULT VALUES RETURNING id")) {
        do {
          ResultSet row = insert.executeQuery();
          row.next();
          acknowledged.add(row.getLong(1));
          long now = System.nanoTime();
          longestGap.accumulateAndGet(now - lastWrite, Math::max);
          lastWrite = now;
          writes.release();
          LockSupport.parkNanos(PAUSE.toNanos());
        } while (!CONNECTION_FOR_EACH_ROW);
      } catch (SQLException _) {
        errors.incrementAndGet();
        LockSupport.parkNanos(50_000_000);
      }
    }
  }

  String takeReport() throws InterruptedException, SQLException {
    writes.drainPermits();
    if (!writes.tryAcquire((int) Duration.ofSeconds(1).dividedBy(PAUSE), 10, TimeUnit.MINUTES)) {
      throw new IllegalStateException("No write succeeds through " + name);
    }
    var lost = new HashSet<>(acknowledged);
    try (Connection connection = DriverManager.getConnection(url, "app", password);
        ResultSet rows = connection.createStatement().executeQuery("SELECT id FROM writes")) {
      while (rows.next()) {
        lost.remove(rows.getLong(1));
      }
    }
    return "%s %.2f s, %d errors, %d lost".formatted(name, longestGap.getAndSet(0) / 1e9, errors.getAndSet(0), lost.size());
  }
}
