package asdrawn;

import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.Span;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.context.Context;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.context.Scope;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/** A running method or call site, and its span if it is recorded. `spans.ts` reads the attributes. */
public final class Frame {
  /** The calls whose futures have not completed. */
  private static final Map<Frame, CompletableFuture<?>> PENDING = new ConcurrentHashMap<>();
  private static final int SWEPT_MAX = 100;
  private static final ClassValue<String> HIERARCHY = new ClassValue<String>() {
    @Override
    protected String computeValue(Class<?> type) {
      Set<String> names = new LinkedHashSet<>();
      names.add(type.getName());
      for (Class<?> implemented : type.getInterfaces()) names.add(get(implemented));
      if (type.getSuperclass() != null) names.add(get(type.getSuperclass()));
      return String.join(" ", names);
    }
  };

  final Code code;
  final Frame caller;
  /** The declared type of a call site's receiver, or the class of a method's object. */
  final Class<?> type;
  /** The running test. */
  String test;
  /** For a call site or Mockito's handler: the callee's name, and the method that the call led to. */
  String callee;
  Code body;
  /** For a call that is recorded or `isSpare`: its name, the class of its object, and whether that is a double. */
  String name;
  Class<?> actual;
  boolean isMock;
  /** It is hot and undrawn, so it gets a span only if a drawn call needs it as its parent. */
  boolean isSpare;
  /** A call inside it was left out. */
  private boolean isCut;
  Span span;
  private Scope scope;
  private final Context entered = Context.current();

  Frame(Code code, Frame caller, Class<?> type) {
    this.code = code;
    this.caller = caller;
    this.type = type;
    if (code.isSite) callee = code.name;
    if (caller != null) test = caller.test;
  }

  static Span startSpan() {
    return GlobalOpenTelemetry.getTracer("asdrawn").spanBuilder("asdrawn").startSpan();
  }

  boolean isDrawn() {
    return name != null && Calls.drawn.contains(name);
  }

  void start() {
    boolean canOpenScope = canOpenScope();
    if (isDrawn()) noteDrawn();
    if (isDrawn() || isSpare) startSpareCaller();
    // A thread that joins a future may wake before the future runs our callback.
    if (PENDING.size() <= SWEPT_MAX) PENDING.forEach((frame, future) -> { if (future.isDone()) frame.endWith(future); });
    isSpare = false;
    span = startSpan();
    if (canOpenScope) scope = span.makeCurrent();
  }

  /**
   * Scopes must close in reverse order, or a span stays current for good. A frame that starts its span late may find
   * a scope that will close before the frame ends, such as that of a repository's proxy or of a job.
   */
  private boolean canOpenScope() {
    return entered == Context.current();
  }

  /** Makes the span of the call that led here current while this method runs, if that call could not. */
  void continueCall(Frame call) {
    if (call.span != null && call.scope == null) scope = call.span.makeCurrent();
  }

  private void noteDrawn() {
    Calls.endStretch();
    for (Frame frame = caller; frame != null; frame = frame.caller) frame.code.restarts = true;
  }

  /** Notes in the enclosing call that this one is left out. */
  void markCut() {
    Frame frame = enclosingCall();
    if (frame != null) frame.isCut = true;
  }

  private void startSpareCaller() {
    if (isInSpareCall() && enclosingCall().canOpenScope()) enclosingCall().start();
  }

  boolean isInSpareCall() {
    Frame frame = enclosingCall();
    return frame != null && frame.isSpare;
  }

  private Frame enclosingCall() {
    Frame frame = caller;
    while (frame != null && frame.span == null && !frame.isSpare) frame = frame.caller;
    return frame;
  }

  private void set(String key, String value) {
    if (value != null) span.setAttribute("asdrawn.java." + key, value);
  }

  private void describe() {
    set("name", name);
    set("types", HIERARCHY.get(actual == null ? type : actual));
    set("dropped", code.dropped);
    if (code.isSite) set("site", code.owner + " " + code.line + " " + type.getName() + " " + code.isUnused);
    if (body != null) set("body", body.owner + " " + body.line);
    if (isCut) set("cut", "true");
    if (isMock) set("mock", "true");
  }

  /** `outcome` is a future that the call returned, the error that it threw, or null. */
  void leave(Object outcome) {
    if (scope != null) scope.close();
    if (span == null) return;
    describe();
    if (isDrawn()) Calls.endStretch();
    // A subclass may be a mock, or may start work when it is observed.
    if (outcome != null && outcome.getClass() == CompletableFuture.class) {
      PENDING.put(this, (CompletableFuture<?>) outcome);
      endWith((CompletableFuture<?>) outcome);
    } else end(outcome instanceof Throwable ? (Throwable) outcome : null);
  }

  private void endWith(CompletableFuture<?> future) {
    future.whenComplete((value, error) -> {
      end(error instanceof CompletionException && error.getCause() != null ? error.getCause() : error);
      PENDING.remove(this);
    });
  }

  private void end(Throwable error) {
    if (error != null) set("error", error.getClass().getName());
    span.end();
  }

  /** Ends the spans of the calls that are still pending, since only ended spans are exported. */
  public static void endPending() {
    for (Frame frame : PENDING.keySet()) {
      frame.set("open", "true");
      frame.span.end();
    }
  }
}
