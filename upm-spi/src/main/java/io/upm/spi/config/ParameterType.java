package io.upm.spi.config;

/** The type of a parameter's values. */
public enum ParameterType {
  /**
   * An integer. A user may write it with K, M, G or T (powers of 1024); the engine gets plain
   * digits.
   */
  INTEGER,
  /** A number of bytes, optionally with the suffix K, M, G or T (powers of 1024). */
  SIZE,
  /** A decimal number. */
  DECIMAL,
  /** {@code ON} or {@code OFF}. The values 1, 0, true and false are accepted too, in any case. */
  BOOLEAN,
  /** One of the allowed values. */
  ENUMERATION,
  /** A comma-separated list of the allowed values. */
  SET,
  /** Text. */
  STRING
}
