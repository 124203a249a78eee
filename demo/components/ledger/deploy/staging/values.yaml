# Values of ledger in staging, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
