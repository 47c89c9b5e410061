package asdrawn.extension;

import asdrawn.Calls;
import asdrawn.Code.Role;
import asdrawn.Frame;
import asdrawn.Job;
import io.opentelemetry.javaagent.bootstrap.InstrumentationHolder;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizer;
import io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.*;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.*;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Configures the OpenTelemetry agent from the plan, and adds spans for the project's calls. */
public final class Extension implements AutoConfigurationCustomizerProvider, ClassFileTransformer {
  private final Path status = Paths.get(System.getProperty("asdrawn.status"));
  private final boolean isShared = Boolean.getBoolean("asdrawn.shared");
  private final Plan plan = new Plan(status.getParent());

  @Override
  public void customize(AutoConfigurationCustomizer agent) {
    Calls.callsMax = Integer.parseInt(plan.read("limits").get("callsMax"));
    Calls.repeatsMax = Integer.parseInt(plan.read("limits").get("repeatsMax"));
    Calls.proseClasses = plan.read("prose").keySet();
    Calls.drawn = plan.functions;
    Map<String, String> export = plan.read("export");
    export.put("otel.exporter.otlp.traces.endpoint", System.getProperty("asdrawn.endpoint") + "/v1/traces");
    agent.addPropertiesCustomizer(config -> export);
    if (!isShared) agent.addPropertiesCustomizer(config -> plan.read("instrumentation"));
    agent.addResourceCustomizer((resource, config) ->
        resource.toBuilder().put("asdrawn.java.jvm", status.toString()).put("asdrawn.java.shared", isShared).build());
    agent.addSpanProcessorCustomizer((exporting, config) -> new Counter(exporting));
    // Transformers that can retransform run last, so JaCoCo still sees the original class.
    InstrumentationHolder.getInstrumentation().addTransformer(this, true);
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
    if (name == null || loader == null || loader == getClass().getClassLoader()) return null;
    if (plan.roleOf(name) == Role.LIBRARY && !name.equals(Rewriter.MOCK_HANDLER)) return null;
    try {
      return new Rewriter(plan, bytes).rewrite();
    } catch (RuntimeException | LinkageError error) {
      report("class\t" + error + "\t" + name.replace('/', '.'));
      return null;
    }
  }

  private synchronized void report(String line) {
    try {
      Files.write(status, Collections.singleton(line), StandardOpenOption.APPEND);
    } catch (IOException error) {
      // Removing this file tells the CLI that the recording was cut short.
      status.getParent().resolveSibling("intact").toFile().delete();
    }
  }

  /** Gives outermost spans their test, and reports the number of spans, so that the CLI notices lost ones. */
  private final class Counter implements SpanProcessor {
    private final AtomicLong count = new AtomicLong();
    private final SpanProcessor exporting;

    Counter(SpanProcessor exporting) {
      this.exporting = exporting;
    }

    @Override
    public void onStart(Context context, ReadWriteSpan span) {
      SpanContext parent = span.getParentSpanContext();
      boolean isDetached = Calls.isAroundTest(parent);
      if (isDetached) span.setAttribute("asdrawn.java.detached", "true");
      if (isDetached || !parent.isValid() || parent.isRemote()) span.setAttribute("asdrawn.java.test", Calls.currentTest());
      // The agent's own spans are requests and statements.
      if (!span.getName().equals("asdrawn")) Calls.endStretch();
    }

    @Override
    public void onEnd(ReadableSpan span) {
      exporting.onEnd(span);
      count.incrementAndGet();
    }

    @Override
    public CompletableResultCode shutdown() {
      Frame.endPending();
      Job.endWaiting();
      Calls.TESTS.forEach((test, result) -> report("test\t" + test + "\t" + result));
      report("spans\t" + count);
      return exporting.shutdown();
    }

    @Override
    public CompletableResultCode forceFlush() {
      return exporting.forceFlush();
    }

    @Override
    public boolean isStartRequired() {
      return true;
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }
}
