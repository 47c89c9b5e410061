package example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import example.orders.OrdersApplication;
import example.shipping.ShippingApplication;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OrderTest {
  private static final HttpClient http = HttpClient.newHttpClient();
  private static Broker kafka;
  private static Service orders;
  private static Service shipping;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    kafka = Broker.start(folder);
    orders = Service.start("orders", OrdersApplication.class, kafka.address());
    shipping = Service.start("shipping", ShippingApplication.class, kafka.address());
    orders.awaitReady();
    shipping.awaitReady();
  }

  @AfterAll
  static void stop() throws Exception {
    if (orders != null) orders.stop();
    if (shipping != null) shipping.stop();
    if (kafka != null) kafka.stop();
  }

  @Test
  void concurrentOrdersAreShipped() {
    for (var pending : Stream.generate(() -> order("kettle")).limit(4).toList()) {
      var response = pending.join();
      assertEquals(201, response.statusCode());
      var status = HttpRequest.newBuilder(shipping.uri("/shipments/" + response.body())).build();
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(500))
          .until(() -> http.send(status, BodyHandlers.ofString()).body().equals("shipped"));
    }
  }

  @Test
  void aProductThatIsOutOfStockIsRejected() {
    assertEquals(409, order("toaster").join().statusCode());
  }

  private static CompletableFuture<HttpResponse<String>> order(String sku) {
    var request =
        HttpRequest.newBuilder(orders.uri("/orders"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"sku\": \"" + sku + "\", \"quantity\": 2}"));
    return http.sendAsync(request.build(), BodyHandlers.ofString());
  }
}
