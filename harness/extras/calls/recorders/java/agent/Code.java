package asdrawn;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A method or call site that was rewritten. The rewritten bytecode refers to it by its `id`. */
public final class Code {
  /** The part that a class plays in the plan. Mockito's handler is the only rewritten `LIBRARY` class. */
  public enum Role { PARTICIPANT, SOURCE, TEST, LIBRARY }

  static final Map<Integer, Code> ALL = new ConcurrentHashMap<>();
  private static final AtomicInteger COUNT = new AtomicInteger();

  public final int id = COUNT.incrementAndGet();
  /** The name of the method, or of a call site's callee. */
  final String name;
  /** The class that contains this code. For an anonymous class, the class around it. */
  final String owner;
  final Role role;
  final int line;
  public boolean isSite;
  /** Recorded for its own sake. Another call site is recorded only if it leads to a recorded method or a mock. */
  public boolean isWanted;
  public boolean isDrawn;
  /** A test method, or a lambda in one. The tests of a `@TestFactory` run after it has returned. */
  public String test;
  /** The test's annotation names an exception that it must throw. */
  public boolean expectsError;
  /** For a call site whose result nothing uses: `future`, or `lazy` if the work then never starts. */
  public String dropped;
  /** A call site whose callee returns nothing, or whose result is discarded. */
  public boolean isUnused;
  /** For a lambda or method reference: the drawn methods that it leads to, with commas between them. */
  public String callees;
  /** The stretch, trace or test in which it was last recorded, and how often. Races only blur the count. */
  Object scope;
  int repeats;
  /** Its count restarts after each drawn call. */
  boolean restarts;

  public Code(String name, String owner, Role role, int line) {
    this.name = name;
    this.owner = owner.replaceAll("\\$\\d.*", "").replace('/', '.');
    this.role = role;
    this.line = line;
    ALL.put(id, this);
  }

  String describeJob() {
    return owner + " " + line + " " + callees;
  }

  boolean isLambda() {
    return name.startsWith("lambda$");
  }
}
