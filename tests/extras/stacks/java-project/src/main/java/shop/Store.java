package shop;

public interface Store {
  int save(String item);
}
