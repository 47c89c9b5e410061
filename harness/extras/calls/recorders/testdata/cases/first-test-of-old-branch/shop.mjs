export function buy({ till, mailer }, price) {
  if (price > 0) till.charge(price);
  mailer.send(price);
}
