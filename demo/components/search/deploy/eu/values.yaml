# Values of search in eu, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
