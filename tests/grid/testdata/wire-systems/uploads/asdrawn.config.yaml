version: 1
specs: uploads.mmd
conformance:
  nodes:
    API: python3 api.py {port} {Blobs.url} {Index.url} {Audit.url}
    Blobs: python3 backend.py {port}
    Index: python3 backend.py {port}
    Audit: python3 backend.py {port}
  client: curl -fsS -X PUT -d hello {API.url}/files/{run}
