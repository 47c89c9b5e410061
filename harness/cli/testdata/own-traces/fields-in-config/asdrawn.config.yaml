version: 1
fields: { sender: who, receiver: whom, text: who }
