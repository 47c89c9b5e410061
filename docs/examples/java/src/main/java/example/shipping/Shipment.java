package example.shipping;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

@Entity
@Table(name = "shipments")
class Shipment {
  @Id @GeneratedValue UUID id;
  UUID orderId;

  protected Shipment() {}

  Shipment(UUID orderId) {
    this.orderId = orderId;
  }
}
