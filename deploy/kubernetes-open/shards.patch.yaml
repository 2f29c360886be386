# Nobody manages users, and each shard keeps the certificate authority that the operator makes for it.
- {op: test, path: /spec/managed/roles/1/name, value: user_manager}
- {op: remove, path: /spec/managed/roles/1}
- {op: remove, path: /spec/certificates}
