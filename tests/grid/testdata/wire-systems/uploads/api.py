import os
import sys
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

port, blobs, index, audit = sys.argv[1:]
pool = ThreadPoolExecutor(64)


def call(method, url, body):
    with urlopen(Request(url, body, method=method)) as response:
        response.read()


class Handler(BaseHTTPRequestHandler):
    def do_PUT(self):
        name = self.path.rpartition("/")[2]
        body = self.rfile.read(int(self.headers["Content-Length"]))
        stored = pool.submit(call, "PUT", f"{blobs}/blobs/{name}", body)
        indexed = pool.submit(call, "POST", f"{index}/documents", f"name={name}".encode())
        stored.result()
        if os.environ.get("BUG") != "1":  # The bug: do not wait for the index.
            indexed.result()
        pool.submit(call, "POST", f"{audit}/events", f"name={name}".encode())
        self.send_response(201)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *args):
        pass


ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
