parameters: { "term": { same: false } }
