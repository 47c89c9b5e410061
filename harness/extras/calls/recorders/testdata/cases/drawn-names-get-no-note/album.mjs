import { writeFileSync } from 'node:fs';
import { insertPhoto } from './db.mjs';

export function addPhoto({ connection, mailer }, path) {
  writeFileSync(path, '');
  insertPhoto(connection, path);
  mailer.send(path);
}
