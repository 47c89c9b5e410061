name: hot-loop
packages:
  - path: planner
  - path: atlas
  - path: .
