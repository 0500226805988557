package io.upm.spi.engine;

/**
 * A TCP port of the engine.
 *
 * @param name its name in Services; at most 15 letters, digits and dashes
 * @param number the default port number
 * @param client whether applications connect to it; other ports are only in the headless Service
 */
public record Port(String name, int number, boolean client) {
  public Port {
    if (!name.matches("[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?")) {
      throw new IllegalArgumentException("invalid port name " + name);
    }
    if (number < 1 || number > 65535) {
      throw new IllegalArgumentException("port " + name + ": invalid number " + number);
    }
  }
}
