# Values in dev, for the simulated cluster. Promotions update them.
replicas: 1
release:
  commit: ''
  version: ''
