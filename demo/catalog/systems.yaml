# Systems that the fleet pages filter and group by.
---
apiVersion: backstage.io/v1alpha1
kind: Domain
metadata:
  name: finance
  title: Finance
spec:
  owner: team-payments
---
apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: payments
  title: Payments
spec:
  owner: team-payments
  domain: finance
---
apiVersion: backstage.io/v1alpha1
kind: Domain
metadata:
  name: shopping
  title: Shopping
spec:
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: storefront
  title: Storefront
spec:
  owner: team-web
  domain: shopping
---
apiVersion: backstage.io/v1alpha1
kind: System
metadata:
  name: shop
  title: Shop
  description: Its components are released together, as a train.
spec:
  owner: team-web
  domain: shopping
