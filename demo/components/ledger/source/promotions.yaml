apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: ledger
  title: Ledger
  description: A control-flow stage protects production.
spec:
  origins:
    - name: app
      subscriptions:
        - git:
            url: http://127.0.0.1:7008/git/ledger.git
            tags: { constraint: '>=1.0.0' }
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/ledger-deploy.git
    update:
      path: ${{ stage.name }}/values.yaml
      set:
        release.commit: ${{ freight.commits.ledger.id }}
        release.version: ${{ freight.version }}
  stages:
    - name: dev
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions: &health
        - type: Healthy
          uses: http
          with:
            url: http://localhost:7009/health/ledger/${{ stage.name }}
          every: 3s
          timeout: 2s
    - name: staging
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions: *health
    - name: approved-for-prod
      description: Deploys nothing. Passes versions that have soaked in staging for 30 seconds and have no hold label.
      freight:
        [{ origin: app, sources: { stages: [staging], requiredSoakTime: 30s } }]
      promotion: { steps: [] }
      gates:
        - name: no-hold-label
          expression: "!('hold' in freight.labels)"
    - name: prod
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions: *health
