apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: checkout
  title: Checkout
  description: Production requires verification in both staging stages.
spec:
  origins:
    - name: app
      subscriptions:
        - git:
            url: http://127.0.0.1:7008/git/checkout.git
            tags: { constraint: '>=1.0.0' }
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/checkout-deploy.git
    update:
      path: ${{ stage.name }}/values.yaml
      set:
        release.commit: ${{ freight.commits.checkout.id }}
        release.version: ${{ freight.version }}
  stages:
    - name: dev
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions: &health
        - type: Healthy
          uses: http
          with:
            url: http://localhost:7009/health/checkout/${{ stage.name }}
          every: 3s
          timeout: 2s
    - name: staging-a
      targets: [{ name: staging-a }]
      healthy: [Healthy]
      conditions: *health
    - name: staging-b
      description: Its health check fails until you fix it in the simulated cluster.
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging-b }]
      healthy: [Healthy]
      conditions: *health
    - name: prod
      freight:
        - origin: app
          sources: { stages: [staging-a, staging-b], availabilityStrategy: All }
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions: *health
      gates:
        - name: staging-a-is-healthy
          condition: { stage: staging-a, type: Healthy, equals: 'True' }
