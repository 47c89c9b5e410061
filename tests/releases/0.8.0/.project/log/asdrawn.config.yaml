version: 1
specs: [write.mmd]
trace: good.jsonl
fields: { sender: route.a, receiver: route.b, text: what }
