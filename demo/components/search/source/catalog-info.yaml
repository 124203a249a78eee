apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: search
  title: Search
  description: Product search and suggestions. Runs in two regions.
  tags: [java]
  annotations:
    promotions/pipeline-ref: dir:./deploy/promotions.yaml
  links:
    - url: http://localhost:7008/view/search
      title: Source
    - url: http://localhost:7008/view/search-deploy
      title: Deployments in git
    - url: http://localhost:7009/#search
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: storefront
  owner: team-web
