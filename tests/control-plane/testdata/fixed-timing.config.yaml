# For a server without the route for delays.
version: 1
accept: { unplayed-scenario: [timings] }
