# Values of checkout in staging-b, for the simulated cluster. Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
