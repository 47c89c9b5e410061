accept: { stopped-run: ["PUT /archive", "200", "201", "503"] }
