package shop;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

public class Checkout {
  private final Store store;
  private final Mailer mailer;

  public Checkout(Store store, Mailer mailer) {
    this.store = store;
    this.mailer = mailer;
  }

  public long place(String item) {
    return 1L + persist(Mailer.format(item));
  }

  private synchronized int persist(String item) {
    return store.save(item);
  }

  public void placeAll(List<String> items) {
    items.forEach(store::save);
  }

  public void retry(String item) {
    synchronized (store) {
      try {
        store.save(item);
      } catch (IllegalStateException error) {
        store.save(item);
      }
    }
  }

  public void confirm(String item) {
    mailer.send(item).join();
    CompletableFuture.runAsync(() -> store.save(item)).join();
  }

  public void confirmWithoutWaiting(String item) {
    mailer.send(item);
    store.save(item);
  }

  public int ping(URI uri) throws Exception {
    var request = HttpRequest.newBuilder(uri).build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  public int describe(String item) {
    return item.length();
  }
}
