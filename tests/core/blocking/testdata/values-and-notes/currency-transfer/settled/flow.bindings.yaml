join: [from]
