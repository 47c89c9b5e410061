version: 1
specs: order.mmd
conformance:
  lists: { servers: { of: Backend, item: 'server {address} max_fails=0;', join: ' ' } }
  nodes:
    Proxy:
      files:
        nginx.conf: |
          daemon off; master_process off; pid {dir}/pid; events {}
          http { log_format own '$msec answered $request_method $uri $status'; access_log /dev/stdout own;
            upstream pool { {servers} }
            server { listen {address}; location / { proxy_pass http://pool; proxy_read_timeout 500ms; proxy_next_upstream error timeout; } } }
      before: mkdir -p {dir}/var/tmp/nginx
      command: nginx -e stderr -p {dir} -c nginx.conf
    Backend:
      count: 1..3
      files:
        nginx.conf: |
          daemon off; master_process off; pid {dir}/pid; events {}
          http { log_format own '$msec served $request_method $uri $status'; access_log /dev/stdout own; server { listen {address}; return 201; } }
      before: mkdir -p {dir}/var/tmp/nginx
      command: nginx -e stderr -p {dir} -c nginx.conf
  client: curl -sf --noproxy '*' -X POST {Proxy.url}/orders/{run}
