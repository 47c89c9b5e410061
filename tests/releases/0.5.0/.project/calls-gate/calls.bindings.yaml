# The binding of calls.mmd.
# REVIEW: a drawn call must be awaited before its caller goes on
unawaited: violate
# REVIEW: a run may not go on after an error that is not drawn
errors: violate
# One line for each arrow whose label does not name its call. "asdrawn review" offers them.
messages:
  reserve(): reserve
  charge(): charge
