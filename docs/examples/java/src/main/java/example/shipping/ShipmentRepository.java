package example.shipping;

import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;

interface ShipmentRepository extends JpaRepository<Shipment, UUID> {
  boolean existsByOrderId(UUID orderId);
}
