# What the simulated cluster runs of receipts in staging. Promotions write `release`.
replicas: 1
release:
  commit: ''
  version: ''
image: ''
