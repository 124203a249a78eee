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
  stages:
    - name: dev
      labels: { environment: dev }
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/ledger/dev }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/ledger-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: dev/values.yaml
              set:
                release.commit: '${{ freight.commits.ledger.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy ledger ${{ freight.version }} to dev'
          - uses: git-push
    - name: staging
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/ledger/staging }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/ledger-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: staging/values.yaml
              set:
                release.commit: '${{ freight.commits.ledger.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy ledger ${{ freight.version }} to staging'
          - uses: git-push
    - name: approved-for-prod
      description: Deploys nothing. Passes versions that have soaked in staging for 30 seconds and have no hold label.
      labels: { environment: gate }
      freight:
        [{ origin: app, sources: { stages: [staging], requiredSoakTime: 30s } }]
      gates:
        - name: no-hold-label
          expression: "!('hold' in freight.labels)"
    - name: prod
      labels: { environment: production }
      freight: [{ origin: app, sources: { stages: [approved-for-prod] } }]
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/ledger/prod }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/ledger-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: prod/values.yaml
              set:
                release.commit: '${{ freight.commits.ledger.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy ledger ${{ freight.version }} to prod'
          - uses: git-push
