package io.upm.agent.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The format in which lines of the engine's log files are written to the container's log. */
public enum LogFormat {
  /**
   * One JSON object per line, with the time it was read, the unit, the source file and the message.
   */
  JSON {
    @Override
    byte[] of(LogFile file, byte[] line, boolean cut, Instant at) throws IOException {
      var bytes = new ByteArrayOutputStream(line.length + 128);
      try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
        json.writeStartObject();
        json.writeStringField("time", at.truncatedTo(ChronoUnit.MILLIS).toString());
        json.writeStringField("unit", file.unit());
        json.writeStringField("source", file.source());
        // Invalid UTF-8 becomes U+FFFD.
        json.writeStringField("message", new String(line, StandardCharsets.UTF_8));
        if (cut) {
          json.writeBooleanField("cut", true);
        }
        json.writeEndObject();
        json.writeRaw('\n');
      }
      return bytes.toByteArray();
    }
  },

  /** The original bytes. */
  RAW {
    @Override
    byte[] of(LogFile file, byte[] line, boolean cut, Instant at) {
      var bytes = new ByteArrayOutputStream(line.length + CUT_MARKER.length + 1);
      bytes.writeBytes(line);
      if (cut) {
        bytes.writeBytes(CUT_MARKER);
      }
      bytes.write('\n');
      return bytes.toByteArray();
    }
  };

  private static final JsonFactory FACTORY = new JsonFactory();
  private static final byte[] CUT_MARKER = " [cut]".getBytes(StandardCharsets.US_ASCII);

  /**
   * Formats a line and appends the terminator.
   *
   * @param line the line without a terminator
   * @param cut whether it continues in the next line
   * @param at when it was read
   */
  abstract byte[] of(LogFile file, byte[] line, boolean cut, Instant at) throws IOException;
}
