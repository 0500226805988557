package io.upm.plugin.postgresql.account;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a user may do in a database, with all that is in it now and later. */
public enum DatabasePrivilege {
  ALL(""),
  CONNECT("DATABASE CONNECT,SCHEMA USAGE"),
  CREATE("DATABASE CREATE,SCHEMA CREATE"),
  DELETE("TABLE DELETE"),
  EXECUTE("ROUTINE EXECUTE"),
  INSERT("TABLE INSERT,SEQUENCE USAGE"),
  REFERENCES("TABLE REFERENCES"),
  SELECT("TABLE SELECT,SEQUENCE SELECT"),
  TEMPORARY("DATABASE TEMPORARY"),
  TRIGGER("TABLE TRIGGER"),
  TRUNCATE("TABLE TRUNCATE"),
  UPDATE("TABLE UPDATE,SEQUENCE UPDATE");

  private final String own;

  DatabasePrivilege(String own) {
    this.own = own;
  }

  /** Kinds of objects with a privilege each, between commas. None is of use without CONNECT. */
  String grants() {
    return Stream.of(values())
        .filter(one -> one != ALL && (this == ALL || one == this || one == CONNECT))
        .map(one -> one.own)
        .collect(Collectors.joining(","));
  }
}
