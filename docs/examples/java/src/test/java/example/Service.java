package example;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A service in its own JVM, under the OpenTelemetry agent. It inherits the OTEL_* variables. */
record Service(Process process, int port, File log) {
  static Service start(String name, Class<?> main, String brokers) throws IOException {
    int port = freePort();
    File log = new File("target", name + ".log");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:target/opentelemetry-javaagent.jar",
                "-Dotel.javaagent.configuration-file=otel.properties",
                "-Dotel.service.name=" + name,
                "-XX:TieredStopAtLevel=1", // Starts faster.
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                "--server.port=" + port,
                "--spring.kafka.bootstrap-servers=" + brokers,
                "--logging.level.root=info",
                "--logging.level.org.springframework.boot.availability=debug")
            .redirectErrorStream(true)
            .redirectOutput(log)
            .start();
    return new Service(process, port, log);
  }

  void awaitReady() {
    await()
        .atMost(Duration.ofMinutes(5))
        .failFast("The service exited. See " + log, () -> !process.isAlive())
        .until(() -> Files.readString(log.toPath()).contains("ACCEPTING_TRAFFIC"));
  }

  URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  /** Sends SIGTERM and waits, so that the agent exports its last spans. */
  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
