package io.upm.plugin.mysql.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.Statement;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

/** Creates sessions without a server. */
public final class FakeSessions {
  private FakeSessions() {}

  /** Returns a session that has these global variables. Other queries return no rows. */
  public static MysqlSession withGlobals(Map<String, String> globals) {
    Statement statement =
        fake(
            Statement.class,
            (_, method, given) ->
                method.getName().equals("executeQuery")
                    ? column(
                        Stream.ofNullable(
                                globals.get(given[0].toString().replace("SELECT @@GLOBAL.", "")))
                            .iterator())
                    : null);
    return new MysqlSession(
        fake(Connection.class, (_, _, _) -> statement),
        System.nanoTime() + Duration.ofMinutes(1).toNanos());
  }

  private static ResultSet column(Iterator<String> values) {
    ResultSetMetaData columns =
        fake(
            ResultSetMetaData.class,
            (_, method, _) -> method.getName().equals("getColumnCount") ? 1 : "value");
    return fake(
        ResultSet.class,
        (_, method, _) ->
            switch (method.getName()) {
              case "getMetaData" -> columns;
              case "next" -> values.hasNext();
              case "getString" -> values.next();
              default -> null;
            });
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(
            FakeSessions.class.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
