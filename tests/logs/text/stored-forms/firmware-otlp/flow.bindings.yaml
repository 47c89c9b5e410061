# The two services are less than a second apart, and share a clock.
skew: 0
