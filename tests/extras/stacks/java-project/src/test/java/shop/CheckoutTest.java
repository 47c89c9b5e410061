package shop;

import static org.junit.jupiter.api.Assertions.*;
import static org.mockito.Mockito.*;

import com.sun.net.httpserver.HttpServer;
import jakarta.servlet.FilterChain;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.*;
import org.springframework.aop.framework.ProxyFactory;

@TestMethodOrder(MethodOrderer.MethodName.class)
class CheckoutTest {
  private final Store store = mock(Store.class);
  private final Mailer mailer = mock(Mailer.class);
  private final Checkout checkout = new Checkout(store, mailer);

  static class FakeStore implements Store {
    public int save(String item) {
      return 1;
    }
  }

  /** Runs a method inside a span of the agent, as a Spring Data proxy does. The `$$` makes it library code. */
  public static class Sql$$Advice implements MethodInterceptor {
    private static MethodInvocation pending;

    public static long proceed() throws Throwable {
      return (Long) pending.proceed();
    }

    public Object invoke(MethodInvocation invocation) throws Exception {
      pending = invocation;
      try (var connection = DriverManager.getConnection("jdbc:h2:mem:")) {
        connection.createStatement().execute("CREATE ALIAS PROCEED FOR '" + getClass().getName() + ".proceed'");
        connection.createStatement().execute("CALL PROCEED()");
      }
      return 0L;
    }
  }

  @BeforeAll
  static void warmUp() {
    new Checkout(new FakeStore(), null).describe("tea");
  }

  @Test
  void caughtError() {
    when(store.save("tea")).thenThrow(new IllegalStateException()).thenReturn(1);
    checkout.retry("tea");
    verify(store, times(2)).save("tea");
  }

  @TestFactory
  List<DynamicTest> dynamic() {
    return List.of(DynamicTest.dynamicTest("tea", () -> checkout.describe("tea")));
  }

  @Test
  void fakeAndLambda() {
    new Checkout(new FakeStore(), mailer).place("tea");
    new Checkout(item -> 1, mailer).place("tea");
  }

  @Test
  void futures() {
    new Checkout(store, new Mailer()).confirm("tea");
    when(mailer.send("tea")).thenReturn(CompletableFuture.failedFuture(new IllegalArgumentException()));
    checkout.confirmWithoutWaiting("tea");
    when(mailer.send("tea")).thenReturn(new CompletableFuture<>());
    checkout.confirmWithoutWaiting("tea");
  }

  @Test
  void handedOnJobs() throws Exception {
    when(store.save("tea")).thenThrow(new IllegalStateException()).thenReturn(1);
    new Backlog().throughHelpers(store);
    new Backlog().inBackground(store, Runnable::run);
    new Backlog().inBackground(store, job -> {});
  }

  @Test
  void hotLoop() {
    new Backlog().scan(store);
  }

  @Test
  void http() throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> {
      checkout.describe("tea");
      exchange.sendResponseHeaders(exchange.getRequestHeaders().containsKey("traceparent") ? 400 : 204, -1);
      exchange.close();
    });
    server.start();
    try {
      assertEquals(204, checkout.ping(URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/health")));
    } finally {
      server.stop(0);
    }
  }

  @Test
  void lazyWork() {
    new Backlog().announce(() -> reactor.core.publisher.Mono.empty());
  }

  @Test
  void lineNumbersAndMessages() {
    var error = assertThrows(NullPointerException.class, () -> checkout.describe(null));
    assertEquals("Checkout.java:57", error.getStackTrace()[0].getFileName() + ":" + error.getStackTrace()[0].getLineNumber());
    assertTrue(error.getMessage().contains("\"item\" is null"));
  }

  @Test
  void methodReference() {
    checkout.placeAll(List.of("tea"));
  }

  @Test
  void mocksThatTheAgentInspects() throws Exception {
    var request = mock(HttpServletRequest.class);
    var response = mock(HttpServletResponse.class);
    new AuditFilter().doFilter(request, response, mock(FilterChain.class));
    verifyNoInteractions(request, response);

    var connection = mock(Connection.class);
    var statement = mock(PreparedStatement.class);
    when(connection.prepareStatement(any())).thenReturn(statement);
    new SqlStore(connection).save("tea");
    verify(connection).prepareStatement(any());
    verify(statement).setString(1, "tea");
    verify(statement).executeUpdate();
    verify(statement).close();
    verifyNoMoreInteractions(connection, statement);
  }

  @Test
  void proxiesAndSql() throws Exception {
    try (var connection = DriverManager.getConnection("jdbc:h2:mem:")) {
      connection.createStatement().execute("CREATE TABLE items (name VARCHAR)");
      var proxy = (Store) new ProxyFactory(new SqlStore(connection)).getProxy();
      ((Checkout) new ProxyFactory(new Checkout(proxy, mailer)).getProxy()).place("tea");
    }
  }

  @Test
  void proxyWithItsOwnSpan() {
    var factory = new ProxyFactory(checkout);
    factory.addAdvice(new Sql$$Advice());
    ((Checkout) factory.getProxy()).place("tea");
    // If the proxy's span were still current, these calls would count toward its limit.
    checkout.place("tea");
  }

  @Test
  void spyAndStaticMock() {
    new Checkout(store, spy(new Mailer())).confirm("tea");
    try (var ignored = mockStatic(Mailer.class)) {
      checkout.place("tea");
    }
  }

  @Test
  void tooManyCalls() {
    checkout.placeAll(List.of("a", "b", "c", "d", "e", "f"));
  }

  @Nested
  class Inner {
    @RepeatedTest(2)
    void repeated() {
      checkout.describe("tea");
    }
  }
}
