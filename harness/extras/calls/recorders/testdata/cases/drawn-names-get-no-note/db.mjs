export function insertPhoto(connection, path) {
  connection.query('INSERT INTO photos VALUES (?)', [path]);
}
