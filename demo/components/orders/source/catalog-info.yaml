apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: orders
  title: Orders
  description: Tracks orders from payment to delivery. Follows the GitOps recipe, with a simulated Argo CD and registry.
  tags: [go]
  annotations:
    promotions/pipeline-ref: dir:.
  links:
    - url: http://localhost:7008/view/orders
      title: Source
    - url: http://localhost:7008/view/orders-deploy
      title: Deployments in git
    - url: http://localhost:7009/#orders
      title: Simulated Argo CD
spec:
  type: service
  lifecycle: production
  system: payments
  owner: team-payments
