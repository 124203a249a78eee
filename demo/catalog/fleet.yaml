# Components whose pipelines come from the template in ../templates.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: accounts
  title: Accounts
  description: Keeps who the customers are.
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
  description: Remembers what people want to buy.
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
  description: Checks and redeems discounts.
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
  description: Converts prices.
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
  description: Scores orders.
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
  description: Routes requests to the services.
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
  description: Counts what is in stock.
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
  description: Follows an order to the door.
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
  description: Works out prices.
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
  description: Pays money back.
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
  description: Collects what customers think.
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
  description: Books the carriers.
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
  description: Shows the shop.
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
  description: Adds the right tax.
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
  description: Keeps things for later.
  tags: [java]
  annotations:
    promotions/pipeline: service
spec:
  type: service
  lifecycle: production
  owner: team-web
