participants:
  Admin: (external)
  DB: sqlite
instance: traceId
messages:
  Issue a badge: POST /staff/*/badge
  Check clearance: GET /staff/*/clearance
  Load staff member with role: SELECT staff
  Save pending badge: INSERT badges
  Add {staffId} as door holder: PUT /doors/*/holders/*
  Store the grant: INSERT grants
  Sync the controllers: POST /sync/*
  Mark badge active: UPDATE badges
  Record the denial: INSERT denials
errors: violate
