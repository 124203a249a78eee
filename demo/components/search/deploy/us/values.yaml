# Values of search in us, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
