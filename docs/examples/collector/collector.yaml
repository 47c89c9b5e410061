# Routes spans by trace ID to three `asdrawn listen` processes. Needs the contrib or k8s distribution of the Collector.
# See ../../reference/live-traffic.md. Tested with Collector 0.163.0.
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: 127.0.0.1:4317
      http:
        endpoint: 127.0.0.1:4318

exporters:
  # Older Collector releases call this exporter `loadbalancing`.
  load_balancing:
    routing_key: traceID
    protocol:
      # The template for each listener's OTLP/gRPC exporter. It must not have an endpoint.
      otlp:
        timeout: 10s
        # A full listener answers UNAVAILABLE. Retrying at this level sends the spans to the same listener again.
        retry_on_failure:
          enabled: true
          initial_interval: 1s
          max_interval: 5s
        sending_queue:
          enabled: true
        # For listeners on other machines, replace `insecure` with `ca_file`, and add the header.
        tls:
          insecure: true
          # ca_file: ca.pem
        # headers:
        #   authorization: Bearer ${env:ASDRAWN_TOKEN}
    resolver:
      # Keep this list fixed during a run. Changing it splits the traces in progress between listeners.
      static:
        hostnames:
          - 127.0.0.1:14317
          - 127.0.0.1:14318
          - 127.0.0.1:14319

service:
  pipelines:
    traces:
      receivers: [otlp]
      exporters: [load_balancing]
