const { BUG } = process.env;

export class Signup {
  constructor(services) {
    Object.assign(this, services);
  }

  async register(address) {
    const email = this.users.normalize(address);
    const [known, plan] = await Promise.all([this.users.findUser(email), this.plans.defaultPlan()]);
    if (known) throw new Error(`${email} is taken`);
    const user = { email, plan };
    const saved = this.users.saveUser(user);
    if (BUG !== 'unawaited-save') await saved;
    await this.log.flush();
    const trial = this.billing.startTrial(user);
    if (BUG !== 'unawaited-trial') await trial;
    await this.log.flush();
    this.metrics.countSignup();
    return this.mailer.sendWelcome(user).then(() => user);
  }
}
