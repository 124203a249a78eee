# Components whose pipelines come from the template in ../templates.yaml.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: accounts
  title: Accounts
  description: Customer accounts and profiles.
  tags: [java]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-payments
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: cart
  title: Cart
  description: Shopping carts.
  tags: [go]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
  system: shop
  dependsOn: [component:inventory]
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: inventory
  title: Inventory
  description: Tracks stock levels.
  tags: [java]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
  system: shop
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: mailer
  title: Mailer
  description: Sends order confirmations.
  tags: [go]
  annotations:
    promotions/pipeline: service
    promotions/parameters: '{"replicas": 1}'
spec:
  type: service
  lifecycle: production
  owner: team-web
  system: shop
  dependsOn: [component:cart]
