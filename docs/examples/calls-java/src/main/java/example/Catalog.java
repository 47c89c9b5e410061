package example;

public interface Catalog {
  boolean isAvailable(String isbn);

  void markLent(String isbn);
}
