import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.apache.log4j.FileAppender;
import org.apache.log4j.spi.LoggingEvent;

/** Lets Kafka 3.9 write the events that ../events.ts defines. Its logging library, reload4j, cannot escape text in a pattern. */
public final class JsonLogs {
    private JsonLogs() {}

    /** The jar comes as an agent, which puts it at the end of the class path; see monitoring/reporter/ClassPath.java. */
    public static void premain(String arguments) {}

    public static final class Layout extends org.apache.log4j.Layout {
        private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

        @Override
        public String format(LoggingEvent event) {
            StringBuilder line = new StringBuilder(256);
            appendField(line, "@timestamp", TIME.format(Instant.ofEpochMilli(event.getTimeStamp())));
            appendField(line, "log.level", event.getLevel().toString());
            appendField(line, "message", String.valueOf(event.getRenderedMessage()));
            String[] stackTrace = event.getThrowableStrRep();
            if (stackTrace != null) appendField(line, "error.stack_trace", String.join("\n", stackTrace));
            appendField(line, "log.logger", event.getLoggerName());
            appendField(line, "process.thread.name", event.getThreadName());
            appendField(line, "ecs.version", "1.2.0");
            return line.append("}\n").toString();
        }

        private static void appendField(StringBuilder line, String name, String value) {
            line.append(line.length() == 0 ? "{\"" : ",\"").append(name).append("\":\"");
            for (int index = 0; index < value.length(); index++) {
                char character = value.charAt(index);
                int escape = "\"\\\n\r\t".indexOf(character);
                if (escape >= 0) line.append('\\').append("\"\\nrt".charAt(escape));
                else if (character < ' ') line.append(character < 16 ? "\\u000" : "\\u001").append(Character.forDigit(character % 16, 16));
                else line.append(character);
            }
            line.append('"');
        }

        /** Otherwise the appender would add the stack trace as text. */
        @Override
        public boolean ignoresThrowable() {
            return false;
        }

        @Override
        public void activateOptions() {}
    }

    /** Writes to the pipe that an environment variable specifies, which reload4j's configuration cannot read by itself. */
    public static final class PipeAppender extends FileAppender {
        public void setVariable(String name) {
            setFile(System.getenv().getOrDefault(name, "/dev/stdout"));
        }

        /** The server log and the audit log share the pipe, and a long event takes several writes. */
        @Override
        protected void subAppend(LoggingEvent event) {
            synchronized (PipeAppender.class) {
                super.subAppend(event);
            }
        }
    }
}
