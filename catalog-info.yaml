apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: backstage-plugin-promotions
  title: Promotions for Backstage
  description: Promotes versions of a component from stage to stage, and explains why a version may or may not go further.
  annotations:
    backstage.io/techdocs-ref: dir:.
  tags: [backstage, continuous-delivery, typescript]
spec:
  type: backstage-plugin
  lifecycle: experimental
  owner: promotions-maintainers
