version: 1
specs: retry.mmd
conformance:
  lists: { servers: { of: Full, item: 'server {name} {address}', join: "\n  " } }
  nodes:
    Empty: python3 -u -m http.server -b 127.0.0.1 -d {dir} {port}
    Full:
      count: 1..3
      files: { index.html: hello }
      command: python3 -u -m http.server -b 127.0.0.1 -d {dir} {port}
    HAProxy:
      files:
        haproxy.cfg: |
          global
            log stdout format iso local0
          defaults
            mode http
            log global
            option httplog
            timeout connect 5s
            timeout client 10s
            timeout server 10s
          listen web
            bind {address}
            balance roundrobin
            retries 3
            retry-on 404
            option redispatch 1
            server empty {Empty.address}
            {servers}
      command: haproxy -db -f {dir}/haproxy.cfg
  client: curl -s -o /dev/null {HAProxy.url}/index.html?id={run}
