# Traefik's routes. The diagram does not show this proxy.
http:
  routers:
    bookings: { rule: 'PathPrefix(`/`)', service: bookings }
  services:
    bookings:
      loadBalancer:
        servers:
          - url: '{{ env `BOOKINGS_URL` }}'
        healthCheck: { path: /healthz, interval: 2s }
