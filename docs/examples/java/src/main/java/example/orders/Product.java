package example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "products")
class Product {
  @Id String sku;
  int stock;

  protected Product() {}

  Product(String sku, int stock) {
    this.sku = sku;
    this.stock = stock;
  }
}
