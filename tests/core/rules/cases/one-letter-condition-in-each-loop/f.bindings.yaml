parameters: {item: item}
instance: traceId
loops:
  items: {each: item}
