apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: ledger
  title: Ledger
  description: Records financial transactions. Versions soak in staging before production.
  tags: [java]
  annotations:
    promotions/pipeline-ref: url:http://localhost:7008/raw/ledger/main/promotions.yaml
  links:
    - url: http://localhost:7008/view/ledger
      title: Source
    - url: http://localhost:7008/view/ledger-deploy
      title: Deployments in git
    - url: http://localhost:7009/#ledger
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: payments
  owner: team-payments
