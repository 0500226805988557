/** Object stores for backups. */
@org.jspecify.annotations.NullMarked
package io.upm.spi.store;
