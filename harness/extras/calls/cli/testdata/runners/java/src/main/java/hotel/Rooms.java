package hotel;

class Rooms {
  void hold() {}

  void release() {}
}
