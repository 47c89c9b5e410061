version: 1
specs: [docs]
command: [node, --test]
calls: true
