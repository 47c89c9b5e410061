package asdrawn;

import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.Span;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.SpanContext;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** One thread's stack of rewritten methods and call sites. Rewritten classes call the static methods. */
public final class Calls {
  public static volatile int callsMax;
  public static volatile boolean hasTests;
  public static volatile Set<String> drawn;
  /** `RecordingPlan` describes the limit on repeats. */
  public static volatile int repeatsMax;
  public static volatile Set<String> proseClasses;
  /** Stands for the time between two events that a diagram may draw. */
  private static volatile Object stretch = new Object();
  private static final ThreadLocal<Calls> THREAD = ThreadLocal.withInitial(Calls::new);
  /** The test for threads that run none themselves, such as a server's. */
  private static volatile String latestTest;
  /** The IDs of the spans that were current when a test began: a test runner's, or one whose scope was never closed. */
  private static final Set<String> AROUND_TESTS = ConcurrentHashMap.newKeySet();

  /** The tests that began, including those that made no recorded call, each with `started`, `passed`, `skipped` or `failed`. */
  public static final Map<String, String> TESTS = new ConcurrentHashMap<>();

  /** A parameterized test is skipped only if none of its rows ran to the end. */
  private static final Set<String> COMPLETED = ConcurrentHashMap.newKeySet();

  /** The exceptions with which JUnit and TestNG skip a running test. */
  private static final String SKIP = ".*\\.(TestAborted|AssumptionViolated|Skip)Exception";

  private Frame top;
  private boolean runsTests;
  private String traceId;
  private int count;

  /** The running test as `CLASS METHOD`, `setup` between tests, or `none` in a JVM without tests. */
  public static String currentTest() {
    Calls calls = THREAD.get();
    String test = calls.top == null ? null : calls.top.test;
    if (test == null && !calls.runsTests) test = latestTest;
    return test != null ? test : hasTests ? "setup" : "none";
  }

  public static void endStretch() {
    stretch = new Object();
  }

  static boolean isOnStack(Predicate<Frame> test) {
    for (Frame frame = THREAD.get().top; frame != null; frame = frame.caller) if (test.test(frame)) return true;
    return false;
  }

  public static void enterSite(Class<?> receiver, int id) {
    Calls calls = THREAD.get();
    Frame site = calls.push(id, receiver);
    if (site.code.isWanted && isInsideCall()) calls.record(site, site.code.name);
  }

  public static void enterMethod(Object self, Class<?> owner, int id) {
    Calls calls = THREAD.get();
    Frame frame = calls.push(id, self == null ? owner : self.getClass());
    Code code = frame.code;
    if (code.test != null && frame.test == null) {
      frame.test = frame.type.getName() + " " + code.test;
      if (!code.isLambda()) calls.beginTest(frame.test);
    }
    if (code.role == Code.Role.TEST) calls.enterDouble(frame, code.name);
    else calls.enterSource(frame);
  }

  public static void enterMock(Method method, Object mock, int id) {
    // The agent inspects the requests and connections that it sees. A mock must not count those calls, or `verify`
    // would fail. The agent ignores the exception.
    if (isCalledByAgent(method)) throw new UnsupportedOperationException("a mock is not instrumented");
    Calls calls = THREAD.get();
    Frame frame = calls.push(id, mock instanceof Class ? (Class<?>) mock : mock.getClass());
    frame.callee = method.getName();
    if (!method.getName().equals("toString")) calls.enterDouble(frame, method.getName());
  }

  /** Ends the open call site, if any. An exception ends it at the handler that catches the exception. */
  public static void leaveSite(Object outcome) {
    Calls calls = THREAD.get();
    if (calls.top != null && calls.top.code.isSite) calls.pop(outcome);
  }

  public static void leaveMethod(Object outcome) {
    leaveSite(outcome);
    Calls calls = THREAD.get();
    if (calls.top == null) return;
    if (calls.top.code.test != null) endTest(calls.top, outcome);
    calls.pop(outcome);
  }

  /** One failed row fails a parameterized test. A lambda that outlives its method is a dynamic test. */
  private static void endTest(Frame frame, Object outcome) {
    if (frame.caller != null && frame.caller.test != null) return;
    if (frame.code.isLambda() && "started".equals(TESTS.get(frame.test))) return;
    if (frame.test == latestTest) latestTest = null;
    boolean isSkipped = outcome instanceof Throwable && outcome.getClass().getName().matches(SKIP);
    boolean hasFailed = outcome instanceof Throwable && !frame.code.expectsError && !isSkipped;
    if (!isSkipped) COMPLETED.add(frame.test);
    if (hasFailed) TESTS.put(frame.test, "failed");
    else TESTS.replace(frame.test, "started", COMPLETED.contains(frame.test) ? "passed" : "skipped");
  }

  /** A test starts outside every call. The context stays as it is, since the project's own trace may need it. */
  private void beginTest(String test) {
    runsTests = true;
    latestTest = test;
    TESTS.merge(test, "started", (before, started) -> before.equals("failed") ? before : started);
    if (isInsideCall()) AROUND_TESTS.add(Span.current().getSpanContext().getSpanId());
  }

  /** A call site and the method that it leads to are one call, whatever proxies lie between them. */
  private void enterSource(Frame frame) {
    Code code = frame.code;
    Frame caller = frame.caller;
    // A spy runs the method from Mockito's handler.
    if (caller != null && caller.code.role == Code.Role.LIBRARY && caller.name == null) caller = caller.caller;
    boolean isWanted = code.isDrawn || code.isWanted;
    boolean isCallee = leadsTo(caller, code.name) && (caller.body == null || caller.body == code);
    Frame call = isCallee ? caller : frame;
    if (call.name == null && !(isWanted && record(call, code.name))) return;
    frame.continueCall(call);
    call.body = code;
    call.actual = frame.type;
  }

  /** Records a mock or a fake that the source calls. Stubbing and verification come from test code. */
  private void enterDouble(Frame frame, String name) {
    Frame caller = frame.caller;
    if (!isInsideCall()) return;
    // On another thread, a method reference reaches the double without a frame of the project.
    Code.Role role = caller == null ? Code.Role.SOURCE : caller.code.role;
    if (role == Code.Role.TEST || role == Code.Role.LIBRARY) return;
    boolean isLambda = frame.code.isLambda();
    boolean isCallee = leadsTo(caller, name)
        || (isLambda && caller != null && caller.code.isSite && caller.type.isInterface() && caller.body == null);
    // Without a call site, as with a method reference, the double's own frame is the call.
    Frame call = isCallee ? caller : frame;
    boolean isWanted = drawn.contains(name) || (role == Code.Role.PARTICIPANT && (isCallee || !isLambda));
    if (call.name == null && !(isWanted && record(call, isCallee ? caller.code.name : name))) return;
    frame.continueCall(call);
    call.isMock = true;
    call.code.restarts = true;
    if (!isLambda) call.actual = frame.type;
  }

  private boolean record(Frame frame, String name) {
    boolean isOutermost = !isInsideCall();
    String current = Span.current().getSpanContext().getTraceId();
    if (isOutermost || !current.equals(traceId)) count = 0;
    traceId = current;
    if (count >= callsMax) {
      Span.current().setAttribute("asdrawn.java.full", "true");
      return false;
    }
    frame.name = name;
    frame.isSpare = !frame.isDrawn() && (frame.isInSpareCall() || hasRepeatedEnough(frame.code, isOutermost));
    if (frame.isSpare) {
      frame.markCut();
      return true;
    }
    if (isOutermost) endStretch();
    count++;
    frame.start();
    return true;
  }

  /** Mockito's handler is one `Code` for all mocks, so it is not counted. */
  private boolean hasRepeatedEnough(Code code, boolean isOutermost) {
    if (code.role == Code.Role.LIBRARY) return false;
    boolean restarts = code.restarts || proseClasses.contains(code.owner);
    Object scope = restarts ? stretch : isOutermost ? currentTest() : traceId;
    code.repeats = scope.equals(code.scope) ? code.repeats + 1 : 1;
    code.scope = scope;
    return code.repeats > repeatsMax;
  }

  private Frame push(int id, Class<?> type) {
    return top = new Frame(Code.ALL.get(id), top, type);
  }

  private void pop(Object outcome) {
    Frame frame = top;
    top = frame.caller;
    frame.leave(outcome);
  }

  private static boolean leadsTo(Frame frame, String name) {
    return frame != null && name.equals(frame.callee);
  }

  static boolean isInsideCall() {
    SpanContext current = Span.current().getSpanContext();
    return current.isValid() && !isAroundTest(current);
  }

  public static boolean isAroundTest(SpanContext span) {
    return AROUND_TESTS.contains(span.getSpanId());
  }

  private static boolean isCalledByAgent(Method method) {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    for (int at = 1; at < stack.length; at++)
      if (stack[at - 1].getMethodName().equals(method.getName()) && !stack[at].getMethodName().equals(method.getName()))
        return stack[at].getClassName().startsWith("io.opentelemetry.javaagent.");
    return false;
  }
}
