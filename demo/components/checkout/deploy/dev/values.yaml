# Values of checkout in dev, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
