# The binding of calls.mmd.
# One line for each arrow whose label does not name its call. "asdrawn review" offers them.
messages:
  reserve(): reserve
  charge(): charge
