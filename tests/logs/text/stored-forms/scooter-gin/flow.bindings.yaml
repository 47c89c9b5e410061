errors: violate
messages:
  POST /rides: { line: ['| {status} | * POST "/rides"', '"POST /rides HTTP/1.1" {status}'] }
  "POST /rides/{id}/unlock": { line: ['| {status} | * POST "/rides/{id}/unlock"', '"POST /rides/{id}/unlock HTTP/1.1" {status}'] }
  "POST /rides/{id}/end": { line: ['| {status} | * POST "/rides/{id}/end"', '"POST /rides/{id}/end HTTP/1.1" {status}'] }
  "GET /rides/{id}/receipt": { line: ['| {status} | * GET "/rides/{id}/receipt"', '"GET /rides/{id}/receipt HTTP/1.1" {status}'] }
