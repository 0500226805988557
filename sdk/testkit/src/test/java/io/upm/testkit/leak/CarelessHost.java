package io.upm.testkit.leak;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * The host state that a test plugin can reach. It is public because the same package under two
 * class loaders is two different runtime packages.
 */
public final class CarelessHost {
  public static final List<Object> LISTENERS = new CopyOnWriteArrayList<>();
  private static volatile CountDownLatch end = new CountDownLatch(1);

  private CarelessHost() {}

  public static CountDownLatch end() {
    return end;
  }

  public static void endThreads() {
    end.countDown();
    end = new CountDownLatch(1);
  }
}
