apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: receipts
  title: Receipts
  description: Renders receipts as PDF. Ships as a container image.
  tags: [go]
  annotations:
    promotions/pipeline-ref: dir:.
  links:
    - url: http://localhost:7008/view/receipts
      title: Source
    - url: http://localhost:7008/view/receipts-deploy
      title: Deployments in git
    - url: http://localhost:7009/#receipts
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: payments
  owner: team-payments
