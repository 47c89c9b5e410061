export class UserStore {
  #users = new Map();

  normalize(email) {
    return email.trim().toLowerCase();
  }

  async findUser(email) {
    return this.#users.get(email);
  }

  async saveUser(user) {
    this.#users.set(user.email, user);
  }
}
