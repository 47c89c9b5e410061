participants:
  Follower: node-*
groups:
  Follower: { per: run }
