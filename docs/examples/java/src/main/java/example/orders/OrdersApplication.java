package example.orders;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class OrdersApplication {
  public static void main(String[] args) {
    SpringApplication.run(OrdersApplication.class, args);
  }

  @Bean
  ApplicationRunner sampleProducts(ProductRepository products) {
    return args -> {
      products.save(new Product("kettle", 100));
      products.save(new Product("toaster", 0));
    };
  }
}
