package asdrawn.extension;

import asdrawn.Calls;
import asdrawn.Code;
import asdrawn.Code.Role;
import java.util.*;
import org.objectweb.asm.*;
import org.objectweb.asm.tree.*;

/** Makes a class report its methods and call sites to `Calls`. It adds no member, local variable or line number. */
final class Rewriter implements Opcodes {
  /** Every call to a Mockito mock arrives here, for classes as for interfaces. */
  static final String MOCK_HANDLER = "org/mockito/internal/handler/MockHandlerImpl";
  private static final String INVOCATION = "org/mockito/invocation/Invocation";
  private static final String JOB = "Ljava/(lang/Runnable|util/concurrent/Callable|util/function/Supplier);";
  private static final String TEST_ANNOTATION = ".*/(?!Before|After)(\\w*Test|TestFactory|TestTemplate|Property|Theory);";

  private final Plan plan;
  private final ClassNode type = new ClassNode();
  private final Role role;
  private final Set<String> tests = new HashSet<>();

  Rewriter(Plan plan, byte[] bytes) {
    this.plan = plan;
    new ClassReader(bytes).accept(type, ClassReader.EXPAND_FRAMES);
    role = plan.roleOf(type.name);
  }

  byte[] rewrite() {
    for (MethodNode method : type.methods) if (role == Role.TEST && isTest(method)) tests.add(method.name);
    if (!tests.isEmpty()) Calls.hasTests = true;
    for (MethodNode method : type.methods) {
      if (method.instructions.size() == 0 || (method.access & ACC_BRIDGE) != 0) continue;
      if (role == Role.LIBRARY && method.name.equals("handle")) wrapMockHandler(method);
      else if (role != Role.LIBRARY && (isOrdinary(method.name) || method.name.startsWith("lambda$"))) rewrite(method);
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    type.accept(writer);
    return writer.toByteArray();
  }

  private void rewrite(MethodNode method) {
    int firstLine = 0;
    int line = 0;
    boolean hasSites = false;
    for (AbstractInsnNode node : method.instructions.toArray()) {
      if (node instanceof LineNumberNode) line = ((LineNumberNode) node).line;
      if (firstLine == 0) firstLine = line;
      if (node instanceof MethodInsnNode) hasSites |= wrapSite(method, (MethodInsnNode) node, line);
      if (node instanceof InvokeDynamicInsnNode && role != Role.TEST) wrapJob(method, (InvokeDynamicInsnNode) node, line);
    }
    Code code = new Code(method.name, type.name, role, firstLine);
    code.isDrawn = plan.functions.contains(method.name);
    code.isWanted = role == Role.PARTICIPANT && isOrdinary(method.name) && type.outerClass == null;
    String host = method.name.replaceAll("^lambda\\$|\\$\\d+$", "");
    if (tests.contains(host)) code.test = host;
    code.expectsError = expectsError(method);
    if (role == Role.SOURCE && !hasSites && !code.isDrawn) return;
    AbstractInsnNode self = (method.access & ACC_STATIC) == 0 ? new VarInsnNode(ALOAD, 0) : new InsnNode(ACONST_NULL);
    AbstractInsnNode enter = call("enterMethod", "(Ljava/lang/Object;Ljava/lang/Class;I)V");
    wrap(method, list(self, new LdcInsnNode(Type.getObjectType(type.name)), new LdcInsnNode(code.id), enter));
  }

  private boolean wrapSite(MethodNode method, MethodInsnNode callee, int line) {
    if (callee.owner.matches("(\\[|javax?/|jdk/|org/jacoco/).*")) return false;
    String className = callee.owner.replaceAll(".*[/$]", "");
    boolean isConstructor = callee.name.equals("<init>");
    String name = isConstructor ? className : callee.name;
    boolean isDrawn = plan.functions.contains(name);
    if (!isDrawn && (!isOrdinary(callee.name) || callee.owner.equals(type.name))) return false;
    Role target = plan.roleOf(callee.owner);
    boolean isWanted = isDrawn || target == Role.PARTICIPANT || plan.namesObject(className);
    if (role == Role.SOURCE ? !isWanted : role == Role.TEST && target == Role.LIBRARY) return false;
    Code site = new Code(name, type.name, role, line);
    site.isSite = true;
    site.isWanted = role != Role.TEST && (isWanted || target == Role.LIBRARY);
    site.isUnused = callee.desc.endsWith(")V") || callee.getNext().getOpcode() == POP;
    if (role != Role.TEST && isDropped(method, callee.getNext()))
      site.dropped = returnsFuture(callee.desc) ? "future" : callee.desc.matches(".*\\)Lreactor/core/publisher/(Mono|Flux);") ? "lazy" : null;
    AbstractInsnNode enter = call("enterSite", "(Ljava/lang/Class;I)V");
    method.instructions.insertBefore(callee, list(new LdcInsnNode(Type.getObjectType(callee.owner)), new LdcInsnNode(site.id), enter));
    method.instructions.insert(callee, leave("leaveSite", returnsFuture(callee.desc)));
    return true;
  }

  /** Whether the value on the stack is discarded, or stored in a variable that nothing reads. */
  private static boolean isDropped(MethodNode method, AbstractInsnNode next) {
    if (next.getOpcode() != ASTORE) return next.getOpcode() == POP;
    for (AbstractInsnNode node : method.instructions)
      if (node.getOpcode() == ALOAD && ((VarInsnNode) node).var == ((VarInsnNode) next).var) return false;
    return true;
  }

  /** Passes a new lambda or method reference to `Job`, if it leads to a drawn method. */
  private void wrapJob(MethodNode method, InvokeDynamicInsnNode creation, int line) {
    String result = Type.getReturnType(creation.desc).getDescriptor();
    if (!creation.bsm.getName().equals("metafactory") || !result.matches(JOB)) return;
    Handle target = (Handle) creation.bsmArgs[1];
    Set<String> callees = new TreeSet<>();
    addCallees(target.getOwner(), target.getName(), callees);
    callees.retainAll(plan.functions);
    if (callees.isEmpty()) return;
    Code site = new Code(target.getName(), type.name, role, line);
    site.isSite = true;
    site.isWanted = plan.functions.contains(target.getName());
    site.callees = String.join(",", callees);
    AbstractInsnNode wrap = new MethodInsnNode(INVOKESTATIC, "asdrawn/Job", "of", "(" + result + "Ljava/lang/Class;I)" + result);
    method.instructions.insert(creation, list(new LdcInsnNode(Type.getObjectType(target.getOwner())), new LdcInsnNode(site.id), wrap));
  }

  /** Adds a method's name, and the names of those that it calls within this class. */
  private void addCallees(String owner, String name, Set<String> names) {
    if (owner.matches("(javax?|jdk|asdrawn)/.*") || !names.add(name) || !owner.equals(type.name)) return;
    for (MethodNode method : type.methods)
      if (method.name.equals(name))
        for (AbstractInsnNode node : method.instructions)
          if (node instanceof MethodInsnNode) addCallees(((MethodInsnNode) node).owner, ((MethodInsnNode) node).name, names);
  }

  private void wrapMockHandler(MethodNode method) {
    wrap(method, list(
        new VarInsnNode(ALOAD, 1),
        new MethodInsnNode(INVOKEINTERFACE, INVOCATION, "getMethod", "()Ljava/lang/reflect/Method;"),
        new VarInsnNode(ALOAD, 1),
        new MethodInsnNode(INVOKEINTERFACE, INVOCATION, "getMock", "()Ljava/lang/Object;"),
        new LdcInsnNode(new Code(method.name, type.name, role, 0).id),
        call("enterMock", "(Ljava/lang/reflect/Method;Ljava/lang/Object;I)V")));
  }

  /** Reports the method's start, each return, each exception that it catches, and the exception that ends it. */
  private static void wrap(MethodNode method, InsnList enter) {
    InsnList code = method.instructions;
    for (AbstractInsnNode node : code.toArray())
      if (node.getOpcode() >= IRETURN && node.getOpcode() <= RETURN)
        code.insertBefore(node, leave("leaveMethod", returnsFuture(method.desc)));
    Set<LabelNode> handlers = new HashSet<>();
    for (TryCatchBlockNode block : method.tryCatchBlocks) handlers.add(block.handler);
    // The handler of a synchronized block covers itself, so a stack overflow in it would repeat forever.
    for (TryCatchBlockNode block : method.tryCatchBlocks) if (block.start == block.handler) handlers.remove(block.handler);
    for (AbstractInsnNode node : handlers) {
      while (node.getOpcode() < 0) node = node.getNext();
      code.insertBefore(node, leave("leaveSite", true));
    }
    LabelNode start = new LabelNode();
    LabelNode end = new LabelNode();
    enter.add(start);
    code.insert(enter);
    code.add(list(end, new FrameNode(F_NEW, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"})));
    code.add(leave("leaveMethod", true));
    code.add(new InsnNode(ATHROW));
    method.tryCatchBlocks.add(new TryCatchBlockNode(start, end, end, null));
  }

  private static boolean isTest(MethodNode method) {
    if (method.visibleAnnotations != null) return method.visibleAnnotations.stream().anyMatch(one -> one.desc.matches(TEST_ANNOTATION));
    return method.name.startsWith("test") && method.desc.equals("()V") && (method.access & ACC_PUBLIC) != 0;
  }

  private static boolean expectsError(MethodNode method) {
    return method.visibleAnnotations != null && method.visibleAnnotations.stream()
        .anyMatch(one -> one.values != null && (one.values.contains("expected") || one.values.contains("expectedExceptions")));
  }

  /** Not a constructor, a generated method, or a method that collections and loggers call. */
  private static boolean isOrdinary(String name) {
    return !name.matches("<.*|.*\\$.*|toString|hashCode|equals");
  }

  private static boolean returnsFuture(String descriptor) {
    return descriptor.matches(".*\\)Ljava/util/concurrent/(CompletableFuture|CompletionStage|Future);");
  }

  private static InsnList leave(String name, boolean hasOutcome) {
    return list(new InsnNode(hasOutcome ? DUP : ACONST_NULL), call(name, "(Ljava/lang/Object;)V"));
  }

  private static AbstractInsnNode call(String name, String descriptor) {
    return new MethodInsnNode(INVOKESTATIC, "asdrawn/Calls", name, descriptor);
  }

  private static InsnList list(AbstractInsnNode... nodes) {
    InsnList list = new InsnList();
    for (AbstractInsnNode node : nodes) list.add(node);
    return list;
  }
}
