package example;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A Kafka broker on loopback. Spring's embedded broker would listen on every interface. */
record Broker(KafkaRaftServer server, String address) {
  static Broker start(Path folder) throws IOException {
    String address = "127.0.0.1:" + Service.freePort();
    String settings =
        """
        node.id=1
        process.roles=broker,controller
        listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@127.0.0.1:%2$d
        log.dirs=%3$s
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0
        """
            .formatted(address, Service.freePort(), folder.resolve("data"));
    String file = Files.writeString(folder.resolve("server.properties"), settings).toString();
    StorageTool.execute(
        new String[] {"format", "--config", file, "--cluster-id=" + Uuid.randomUuid()}, System.out);
    var server = new KafkaRaftServer(new KafkaConfig(Utils.loadProps(file)), Time.SYSTEM);
    server.startup();
    return new Broker(server, address);
  }

  void stop() {
    server.shutdown();
    server.awaitShutdown();
  }
}
