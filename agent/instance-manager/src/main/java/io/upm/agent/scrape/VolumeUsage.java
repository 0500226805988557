package io.upm.agent.scrape;

/**
 * The usage of a volume.
 *
 * @param name name of the volume
 * @param sizeBytes size of its file system
 * @param availableBytes space that is available to the engine
 */
public record VolumeUsage(String name, long sizeBytes, long availableBytes) {}
