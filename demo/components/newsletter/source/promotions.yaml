# This document is intentionally invalid.
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: newsletter
spec:
  origins:
    - name: app
  stages:
    - name: dev
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: dev }]
      promotion:
        steps:
          - uses: git-clown
            with: { url: http://127.0.0.1:7008/git/newsletter.git }
    - name: prod
      freight:
        - origin: app
          sources: { stages: [staging], requiredSoakTime: soon }
      target: [{ name: prod }]
