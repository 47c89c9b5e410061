const [url, key] = process.argv.slice(2);
const { ok } = await fetch(`${url}/put/${key}`, { method: 'POST' });
process.exitCode = ok ? 0 : 1;
