await fetch(process.argv.slice(2).join('/'));
