import { expect, test } from '@jest/globals';
import { readCalls } from '../../calls/testing/call-shorthand.ts';
import { effectOfCall, readCall } from './index.ts';

function effectIn(line: string): string {
  const { events } = readCalls(`test t\n  Shop.buy\n    ${line}`, { units: [], functions: [], absent: [], gaps: [] });
  const { event } = events[1]!;
  const effect = effectOfCall(readCall(event.attributes!)!, event);
  return effect === undefined ? 'none' : `${effect.isWrite ? 'write' : 'read'} ${effect.target} ${effect.operation}`;
}

test.each([
  ['sql DELETE FROM holds WHERE id = ?', 'write database DELETE holds'],
  ['sql SELECT * FROM holds', 'read database SELECT holds'],
  ['sql COMMIT', 'write database COMMIT'],
  ['> POST http://mail:4711/letters/42 201', 'write mail POST /letters/{id}'],
  ['> GET http://rates/today 200', 'read rates GET /today'],
  ['~logger.info unused', 'none'],
  ['~metrics.increment unused', 'none'],
  ['Logger.write unused', 'none'],
  ['~auditLogRepo.create', 'write auditLogRepo create()'],
  ['~res.status.send unused', 'none'],
  ['~res.json unused', 'none'],
  ['~db.connect unused', 'none'],
  ['@fs.writeFileSync', 'write files writeFile()'],
  ['@fs.accessSync unused', 'read files access()'],
  ['@subprocess.Popen', 'write processes Popen()'],
  ['?orderRepo.createQueryBuilder', 'none'],
  ['?query.andWhere unused', 'none'],
  ['~Cart.updateOne.catch unused', 'none'],
  ['?Bill.query.filter.delete', 'write Bill.query delete()'],
  ['MemoryRepository.delete', 'write MemoryRepository delete()'],
  ['Cart.add unused', 'none'],
  ['~alarm.ring unused', 'write alarm ring()'],
  ['~rates.quote', 'read rates quote()'],
  ['~loans.checkExists unused', 'read loans checkExists()'],
  ['?prisma.user.create', 'write prisma.user create()'],
  ['?redis.hset', 'write redis hset()'],
  ['?events.emit', 'write events emit()'],
  ['~blobs.createWriteStream', 'write blobs createWriteStream()'],
  ['~blobs.createReadStream', 'none'],
  ['?source.transaction', 'write source transaction()'],
  ['?session.begin', 'write session begin()'],
  ['?progress.begin unused', 'none'],
  ['Ledger.transaction', 'none'],
  ['?hash.update unused', 'none'],
  ['@exceljs.addRow unused', 'none'],
])('%s: %s', (line, expected) => {
  expect(effectIn(line)).toBe(expected);
});
