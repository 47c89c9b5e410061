package example.shipping;

import java.util.UUID;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ShipmentController {
  private final ShipmentRepository shipments;

  ShipmentController(ShipmentRepository shipments) {
    this.shipments = shipments;
  }

  @KafkaListener(topics = "order-placed", groupId = "shipping")
  void ship(String orderId) {
    shipments.save(new Shipment(UUID.fromString(orderId)));
  }

  @GetMapping("/shipments/{orderId}")
  String status(@PathVariable UUID orderId) {
    return shipments.existsByOrderId(orderId) ? "shipped" : "pending";
  }
}
