package asdrawn;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.jar.JarFile;

/** Runs in every JVM of the command, and starts the OpenTelemetry agent in those that are not build tools. */
public final class Launcher {
  private static final int JAVA_25_CLASS_VERSION = 69;
  private static final String AGENT = "io.opentelemetry.javaagent.OpenTelemetryAgent";
  private static final String BUILD_TOOL =
      "org\\.codehaus\\.plexus\\.classworlds\\.|org\\.apache\\.maven\\.wrapper\\.|org\\.gradle\\.|org\\.jetbrains\\.kotlin\\."
          + "|net\\.bytebuddy\\.agent\\.|jdk\\.\\w+/|(com\\.)?sun\\.tools\\.|.*gradle-[\\w.-]+\\.jar|.*Gradle Worker Daemon";

  /** `argument` is the receiver's URL, a comma, and the folder of the jars and the plan. */
  public static void premain(String argument, Instrumentation instrumentation) {
    if (System.getProperty("sun.java.command", "").matches("(?s)(" + BUILD_TOOL + ").*")) return;
    String folder = argument.split(",", 2)[1];
    try {
      start(argument, folder, instrumentation);
    } catch (IOException error) {
      // An exception would end the JVM. Removing this file tells the CLI that the recording was cut short.
      Paths.get(folder).resolveSibling("intact").toFile().delete();
    }
  }

  private static void start(String argument, String folder, Instrumentation instrumentation) throws IOException {
    String pid = ManagementFactory.getRuntimeMXBean().getName().split("@")[0];
    Path status = Files.createTempFile(Paths.get(folder), pid + "-", ".jvm");
    if (Double.parseDouble(System.getProperty("java.class.version")) < JAVA_25_CLASS_VERSION) {
      String version = System.getProperty("java.version");
      Files.write(status, Collections.singleton("error\trecording needs Java 25 or later, but it runs on " + version));
      return;
    }
    try {
      boolean isShared = hasOwnAgent();
      System.setProperty("asdrawn.endpoint", argument.split(",")[0]);
      System.setProperty("asdrawn.status", status.toString());
      System.setProperty("asdrawn.shared", String.valueOf(isShared));
      String extensions = System.getProperty("otel.javaagent.extensions", System.getenv("OTEL_JAVAAGENT_EXTENSIONS"));
      String extension = Paths.get(folder, "extension.jar").toString();
      System.setProperty("otel.javaagent.extensions", extensions == null ? extension : extensions + "," + extension);
      // Rewritten classes call Calls, whatever their class loader.
      instrumentation.appendToBootstrapClassLoaderSearch(new JarFile(Paths.get(folder, "recorder.jar").toFile()));
      if (isShared) return;
      System.setProperty("otel.javaagent.enabled", "true");
      System.setProperty("otel.javaagent.logging", "none");
      instrumentation.appendToSystemClassLoaderSearch(new JarFile(Paths.get(folder, "agent.jar").toFile()));
      Class.forName(AGENT).getMethod("premain", String.class, Instrumentation.class).invoke(null, null, instrumentation);
    } catch (Exception | LinkageError error) {
      Files.write(status, Collections.singleton("error\t" + error));
    }
  }

  /** Whether the JVM was given an OpenTelemetry agent, which then starts after this one. */
  private static boolean hasOwnAgent() throws IOException {
    for (String argument : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
      if (!argument.startsWith("-javaagent:")) continue;
      try (JarFile jar = new JarFile(argument.substring("-javaagent:".length()).split("=")[0])) {
        if (jar.getEntry(AGENT.replace('.', '/') + ".class") != null) return true;
      }
    }
    return false;
  }
}
