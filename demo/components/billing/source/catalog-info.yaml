apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: billing
  title: Billing
  description: Generates and sends invoices. Production requires two approvals.
  tags: [java, pci]
  annotations:
    promotions/pipeline-ref: url:http://localhost:7008/raw/billing/main/promotions.yaml
  links:
    - url: http://localhost:7008/view/billing
      title: Source
    - url: http://localhost:7008/view/billing-deploy
      title: Deployments in git
    - url: http://localhost:7009/#billing
      title: Simulated cluster
spec:
  type: service
  lifecycle: production
  system: payments
  owner: team-payments
