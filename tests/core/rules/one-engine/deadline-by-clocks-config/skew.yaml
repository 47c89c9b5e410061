version: 1
skew: 0
