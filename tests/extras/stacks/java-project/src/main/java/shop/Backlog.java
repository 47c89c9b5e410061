package shop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import reactor.core.publisher.Mono;

public class Backlog {
  public interface Feed {
    Mono<String> publish();
  }

  public void throughHelpers(Store store) throws Exception {
    Helpers.twice(store::save, "tea");
    Helpers.inTurn(() -> store.save("tea"));
    CompletableFuture.completedFuture("tea").thenApplyAsync(store::save).join();
  }

  public void inBackground(Store store, Executor executor) {
    executor.execute(() -> persist(store));
  }

  private void persist(Store store) {
    store.save("tea");
  }

  public void announce(Feed feed) {
    feed.publish();
    feed.publish().subscribe();
  }

  public void scan(Store store) {
    for (int at = 0; at < 100_000; at++) Mailer.filter(store, at == 50_000);
  }
}
