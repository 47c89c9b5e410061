# The binding of Dispatch a parcel.
# One line for each arrow whose label does not name its call. "asdrawn review" offers them.
messages:
  Find the weight: findWeight
