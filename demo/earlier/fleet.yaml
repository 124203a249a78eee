# Components whose pipelines come from the template in this folder.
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
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: coupons
  title: Coupons
  description: Validates and redeems discount codes.
  tags: [node]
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
  name: currency
  title: Currency
  description: Exchange rates and currency conversion.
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
  name: fraud
  title: Fraud
  description: Scores orders for fraud risk.
  tags: [go]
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
  name: gateway
  title: Gateway
  description: The public API gateway.
  tags: [node]
  annotations:
    promotions/pipeline: service
    promotions/parameters: '{"replicas": 6}'
spec:
  type: service
  lifecycle: production
  owner: team-web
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
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: orders
  title: Orders
  description: Tracks orders from payment to delivery.
  tags: [node]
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
  name: pricing
  title: Pricing
  description: Calculates prices and discounts.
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
  name: refunds
  title: Refunds
  description: Processes refunds.
  tags: [go]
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
  name: reviews
  title: Reviews
  description: Product reviews and ratings.
  tags: [node]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: shipping
  title: Shipping
  description: Books shipments with carriers.
  tags: [java]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: storefront
  title: Storefront
  description: The online store.
  tags: [go]
  annotations:
    promotions/pipeline: service
    promotions/parameters: '{"replicas": 4}'
spec:
  type: website
  lifecycle: production
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: taxes
  title: Taxes
  description: Calculates sales tax and VAT.
  tags: [node]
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
  name: wishlist
  title: Wishlist
  description: Customer wish lists.
  tags: [java]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
