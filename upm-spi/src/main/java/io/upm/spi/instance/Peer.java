package io.upm.spi.instance;

/**
 * An instance of the same set.
 *
 * @param unit the name of its Unit
 * @param ordinal its number in the set
 * @param host its DNS name
 */
public record Peer(String unit, int ordinal, String host) {}
