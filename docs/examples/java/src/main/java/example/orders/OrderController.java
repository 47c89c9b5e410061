package example.orders;

import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class OrderController {
  private static final boolean PUBLISHES_EARLY = "early-publish".equals(System.getenv("BUG"));

  record OrderRequest(String sku, int quantity) {}

  private final ProductRepository products;
  private final OrderRepository orders;
  private final TransactionTemplate transaction;
  private final KafkaTemplate<String, String> kafka;

  OrderController(
      ProductRepository products,
      OrderRepository orders,
      TransactionTemplate transaction,
      KafkaTemplate<String, String> kafka) {
    this.products = products;
    this.orders = orders;
    this.transaction = transaction;
    this.kafka = kafka;
  }

  @PostMapping("/orders")
  @ResponseStatus(HttpStatus.CREATED)
  String place(@RequestBody OrderRequest request) {
    UUID id = transaction.execute(status -> store(request));
    if (!PUBLISHES_EARLY) publish(id);
    return id.toString();
  }

  private UUID store(OrderRequest request) {
    Product product =
        products
            .findBySku(request.sku())
            .filter(found -> found.stock >= request.quantity())
            .orElseThrow(() -> new ResponseStatusException(HttpStatus.CONFLICT, "out of stock"));
    Order order = orders.save(new Order(product.sku, request.quantity()));
    product.stock -= request.quantity();
    // The planted bug. The order looks saved, but JPA writes nothing until the commit.
    if (PUBLISHES_EARLY) publish(order.id);
    return order.id;
  }

  private void publish(UUID orderId) {
    kafka.send("order-placed", orderId.toString()).join();
  }
}
