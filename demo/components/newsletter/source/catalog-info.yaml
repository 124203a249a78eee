apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: newsletter
  title: Newsletter
  description: Sends the weekly newsletter. Its pipeline document is intentionally invalid.
  tags: [node]
  annotations:
    promotions/pipeline-ref: dir:.
  links:
    - url: http://localhost:7008/view/newsletter
      title: Source
spec:
  type: service
  lifecycle: production
  system: storefront
  owner: team-web
