# Promotions update `release`.
replicas: 1
release:
  commit: ''
  version: ''
