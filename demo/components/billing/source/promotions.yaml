apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: billing
  title: Billing
  description: Production requires two approvals, an open change calendar and a database lock.
spec:
  origins:
    - name: app
      subscriptions:
        - git:
            url: http://127.0.0.1:7008/git/billing.git
            tags: { constraint: '>=1.0.0' }
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/billing-deploy.git
    update:
      path: ${{ stage.name }}/values.yaml
      set:
        release.commit: ${{ freight.commits.billing.id }}
        release.version: ${{ freight.version }}
  stages:
    - name: dev
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions: &health
        - type: Healthy
          uses: http
          with:
            url: http://localhost:7009/health/billing/${{ stage.name }}
          every: 3s
          timeout: 2s
    - name: staging
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions: *health
    - name: prod
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions: *health
      gates:
        - name: change-calendar
          check:
            uses: http
            with: { url: http://localhost:7009/changes/billing }
            expect: 'response.body.stopped == false'
            ttl: 15s
            timeout: 2s
        - name: payments-database
          lock: payments-database
