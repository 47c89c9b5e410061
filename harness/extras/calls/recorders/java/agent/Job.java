package asdrawn;

import io.opentelemetry.javaagent.shaded.io.opentelemetry.api.trace.Span;
import io.opentelemetry.javaagent.shaded.io.opentelemetry.context.Scope;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A lambda or method reference that leads to a drawn call. It belongs to the call that made it, whoever runs it. */
public final class Job {
  private static final Set<Job> WAITING = ConcurrentHashMap.newKeySet();
  private static final int WAITING_MAX = 10_000;

  private final Span sender = Span.current();
  private final Thread thread = Thread.currentThread();
  private final String test = Calls.currentTest();
  /** A span below the sender's, which is no call. It starts when the job is handed off. */
  private final Span marker = Frame.startSpan();
  private final Class<?> receiver;
  private final Code site;

  private Job(Class<?> receiver, int id) {
    this.receiver = receiver;
    site = Code.ALL.get(id);
    WAITING.add(this);
  }

  public static Runnable of(Runnable work, Class<?> receiver, int id) {
    if (!isFollowed()) return work;
    Job job = new Job(receiver, id);
    return () -> job.<Object, RuntimeException>run(() -> { work.run(); return null; });
  }

  public static <T> Supplier<T> of(Supplier<T> work, Class<?> receiver, int id) {
    if (!isFollowed()) return work;
    Job job = new Job(receiver, id);
    return () -> job.<T, RuntimeException>run(work::get);
  }

  public static <T> Callable<T> of(Callable<T> work, Class<?> receiver, int id) {
    if (!isFollowed()) return work;
    Job job = new Job(receiver, id);
    return () -> job.<T, Exception>run(work::call);
  }

  private static boolean isFollowed() {
    return Calls.isInsideCall() && WAITING.size() < WAITING_MAX;
  }

  private interface Work<T, E extends Exception> {
    T run() throws E;
  }

  private <T, E extends Exception> T run(Work<T, E> work) throws E {
    if (WAITING.remove(this)) marker.end();
    Span parent = Thread.currentThread() == thread ? sender : marker;
    Object outcome = null;
    try (Scope scope = isForSender() ? parent.makeCurrent() : Scope.noop()) {
      Calls.enterSite(receiver, site.id);
      try {
        T result = work.run();
        // A Throwable that is returned is no error.
        if (!(result instanceof Throwable)) outcome = result;
        return result;
      } catch (Throwable error) {
        outcome = error;
        throw error;
      } finally {
        Calls.leaveSite(outcome);
      }
    }
  }

  /** A job that outlives its sender may be a listener, which belongs to the drawn call that triggers it. */
  private boolean isForSender() {
    if (Calls.isOnStack(frame -> frame.span == sender)) return false;
    return sender.isRecording() || (test.equals(Calls.currentTest()) && !Calls.isOnStack(Frame::isDrawn));
  }

  /** Reports the jobs that never ran, such as those that a mock of an executor received. */
  public static void endWaiting() {
    for (Job job : WAITING) job.marker.setAttribute("asdrawn.java.unfollowed", job.site.describeJob()).end();
  }
}
