apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: checkout
  title: Checkout
  description: Processes orders and payments. Has two staging stages.
  tags: [go, pci]
  annotations:
    promotions/pipeline-ref: url:http://localhost:7008/raw/checkout/main/promotions.yaml
  links:
    - url: http://localhost:7008/view/checkout
      title: Source
    - url: http://localhost:7008/view/checkout-deploy
      title: Deployments in git
    - url: http://localhost:7009/#checkout
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: payments
  owner: team-payments
