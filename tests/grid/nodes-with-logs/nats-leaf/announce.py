"""announce.py HUB LEAF... : subscribe at every leaf, publish once at the hub, wait for every copy."""
import socket
import sys
import time
import uuid


def connect(addr, name):
    host, port = addr.rsplit(":", 1)
    f = socket.create_connection((host, int(port)), timeout=10).makefile("rwb")
    f.readline()
    send(f, f'CONNECT {{"verbose":false,"name":"{name}"}}')
    return f

def send(f, text):
    f.write(text.encode() + b"\r\n")
    f.flush()

def until(f, word):
    while not (line := f.readline().decode()).startswith(word):
        if not line:
            sys.exit("connection closed")

subject = "news." + uuid.uuid4().hex[:8]
subs = [connect(a, "subscriber") for a in sys.argv[2:]]
for s in subs:
    send(s, f"SUB {subject} 1\r\nPING")
    until(s, "PONG")
time.sleep(1)  # interest reaches the hub asynchronously
pub = connect(sys.argv[1], "publisher")
send(pub, f"PUB {subject} 5\r\nhello\r\nPING")
until(pub, "PONG")
for s in subs:
    until(s, "MSG")
print(f"{subject} reached {len(subs)} subscribers")
