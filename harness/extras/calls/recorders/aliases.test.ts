import { expect, test } from '@jest/globals';
import { aliasesIn } from './aliases.ts';

test.each([
  ['await ask(mail, { to: f(1), cc });\nfunction ask(channel: Mail<A, B>, p: any) {}', ['channel']],
  ['ask({ a: f(1, 2), b }, this.mail);\n  private async ask(p: Map<A, B>, channel): Promise<void> {\n}', ['channel']],
  ['const ask = async (channel) => channel.send();\nask(mail);', ['channel']],
  ['  def ask(self, channel):\n    pass\n  self.ask(self.mail)', ['channel']],
  ['  private void ask(final Mail channel) {\n}\nask(mail);', ['channel']],
  ['const box = this.mail;\nask(box);\nfunction ask(channel) {}', ['box', 'channel']],
  ['ask(mail);\nask(sms);\nfunction ask(channel) {}', []],
  ['ask(sms, mail.address);\nfunction ask(channel, to) {}', []],
  ['const sent = mail.send();\nfunction unused(channel) {}', []],
  ['let channel = mail;\nchannel = pick();', []],
])('an alias gets no other value than the variable: %j', (source, aliases) => {
  expect(aliasesIn(source, 'mail')).toEqual(aliases);
});
