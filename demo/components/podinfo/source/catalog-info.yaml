apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: podinfo
  title: Podinfo
  description: Reports runtime information about its pod. Has a linear pipeline.
  tags: [go]
  annotations:
    promotions/pipeline-ref: dir:.
  links:
    - url: http://localhost:7008/view/podinfo
      title: Source
    - url: http://localhost:7008/view/podinfo-deploy
      title: Deployments in git
    - url: http://localhost:7009/#podinfo
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: storefront
  owner: team-payments
