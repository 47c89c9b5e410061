# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
parameters: { server: server }
instance: server
messages:
  # 2 lines such as good.log:1: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"initialize","id":0}
  initialize: { line: '[INFO] {server} *"method":"initialize' }

  # 10 lines such as good.log:3: helix_lsp::transport [INFO] rust-analyzer <- {"jsonrpc":"2.0","id":0,"result":{"capabilities":{}}}
  result: { line: '[INFO] {server} *"result' }

  # 2 lines such as good.log:4: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"initialized","params":{}}
  initialized: { line: '[INFO] {server} *"method":"initialized' }

  # 4 lines such as good.log:7: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"textDocument/hover","id":1}
  textDocument/hover: { line: '[INFO] {server} *"method":"textDocument/hover' }

  # 2 lines such as good.log:11: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"textDocument/formatting","id":2}
  textDocument/formatting: { line: '[INFO] {server} *"method":"textDocument/formatting' }

  # 2 lines such as good.log:19: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"shutdown","id":4}
  shutdown: { line: '[INFO] {server} *"method":"shutdown' }

  # 2 lines such as good.log:22: helix_lsp::transport [INFO] rust-analyzer -> {"jsonrpc":"2.0","method":"exit"}
  exit: { line: '[INFO] {server} *"method":"exit' }
