const [method, url] = process.argv.slice(2);
console.log(await (await fetch(url, { method })).text());
