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
  stages:
    - name: dev
      labels: { environment: dev }
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/billing/dev }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/billing-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: dev/values.yaml
              set:
                release.commit: '${{ freight.commits.billing.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy billing ${{ freight.version }} to dev'
          - uses: git-push
    - name: staging
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/billing/staging }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/billing-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: staging/values.yaml
              set:
                release.commit: '${{ freight.commits.billing.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy billing ${{ freight.version }} to staging'
          - uses: git-push
    - name: prod
      labels: { environment: production }
      freight: [{ origin: app, sources: { stages: [staging] } }]
      targets: [{ name: prod }]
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
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/billing/prod }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/billing-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: prod/values.yaml
              set:
                release.commit: '${{ freight.commits.billing.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy billing ${{ freight.version }} to prod'
          - uses: git-push
