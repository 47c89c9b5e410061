package example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

@Entity
@Table(name = "orders")
class Order {
  @Id @GeneratedValue UUID id;
  String sku;
  int quantity;

  protected Order() {}

  Order(String sku, int quantity) {
    this.sku = sku;
    this.quantity = quantity;
  }
}
