# Values of billing in prod, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
