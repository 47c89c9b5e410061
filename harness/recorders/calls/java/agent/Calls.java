package asdrawn;

import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.Span;
import java.lang.reflect.Method;

/** One thread's stack of rewritten methods and call sites. Rewritten classes call the static methods. */
public final class Calls {
  public static volatile int callsMax;
  public static volatile boolean hasTests;
  private static final ThreadLocal<Calls> THREAD = ThreadLocal.withInitial(Calls::new);
  /** The test for threads that run none themselves, such as a server's. */
  private static volatile String latestTest;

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
      calls.runsTests |= !code.isLambda();
      if (!code.isLambda()) latestTest = frame.test;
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
    if (calls.top.code.test != null && !calls.top.code.isLambda() && calls.top.test == latestTest) latestTest = null;
    calls.pop(outcome);
  }

  /** A call site and the method that it leads to are one call, whatever proxies lie between them. */
  private void enterSource(Frame frame) {
    Code code = frame.code;
    Frame caller = frame.caller;
    // A spy runs the method from Mockito's handler.
    if (caller != null && caller.code.role == Code.Role.LIBRARY && caller.span == null) caller = caller.caller;
    boolean isInternal = caller != null && code.owner.equals(caller.participant) && isInsideCall();
    boolean isWanted = code.isDrawn || (code.isWanted && !isInternal);
    boolean isCallee = leadsTo(caller, code.name) && (caller.body == null || caller.body == code);
    Frame call = isCallee ? caller : frame;
    if (call.span == null && !(isWanted && record(call, code.name))) return;
    call.body = code;
    call.participant = frame.participant;
    call.set("body", code.owner + " " + code.line);
    call.setTypes(frame.type);
  }

  /** Records a mock or a fake that the source calls. Stubbing and verification come from test code. */
  private void enterDouble(Frame frame, String name) {
    Frame caller = frame.caller;
    if (caller == null || !isInsideCall()) return;
    Code code = caller.code;
    if (code.role == Code.Role.TEST || code.role == Code.Role.LIBRARY) return;
    boolean isLambda = frame.code.isLambda();
    boolean isCallee = leadsTo(caller, name) || (isLambda && code.isSite && caller.type.isInterface() && caller.body == null);
    // Without a call site, as with a method reference, the double's own frame is the call.
    Frame call = isCallee ? caller : frame;
    boolean isWanted = code.role == Code.Role.PARTICIPANT && (isCallee || !isLambda);
    if (call.span == null && !(isWanted && record(call, isCallee ? code.name : name))) return;
    call.set("mock", "true");
    if (!isLambda) call.setTypes(frame.type);
  }

  private boolean record(Frame frame, String name) {
    String current = Span.current().getSpanContext().getTraceId();
    if (!isInsideCall() || !current.equals(traceId)) count = 0;
    traceId = current;
    if (++count <= callsMax) frame.start(name);
    else Span.current().setAttribute("asdrawn.java.full", "true");
    return frame.span != null;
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

  private static boolean isInsideCall() {
    return Span.current().getSpanContext().isValid();
  }

  private static boolean isCalledByAgent(Method method) {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    for (int at = 1; at < stack.length; at++)
      if (stack[at - 1].getMethodName().equals(method.getName()) && !stack[at].getMethodName().equals(method.getName()))
        return stack[at].getClassName().startsWith("io.opentelemetry.javaagent.");
    return false;
  }
}
