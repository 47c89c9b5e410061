package hotel;

class Till {
  void charge() {}

  void refund() {}
}
