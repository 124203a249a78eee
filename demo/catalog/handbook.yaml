# A component without a pipeline.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: handbook
  title: Handbook
  description: The engineering handbook. Has no pipeline.
spec:
  type: website
  lifecycle: production
  owner: group:default/team-web
