# What the simulated cluster runs of receipts in prod. Promotions write `release`.
replicas: 1
release:
  commit: ''
  version: ''
image: ''
