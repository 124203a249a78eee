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
  stages:
    - name: dev
      labels: { environment: dev }
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/checkout/dev }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/checkout-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: dev/values.yaml
              set:
                release.commit: '${{ freight.commits.checkout.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy checkout ${{ freight.version }} to dev'
          - uses: git-push
    - name: staging-a
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging-a }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/checkout/staging-a }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/checkout-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: staging-a/values.yaml
              set:
                release.commit: '${{ freight.commits.checkout.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy checkout ${{ freight.version }} to staging-a'
          - uses: git-push
    - name: staging-b
      description: Its health check fails until you fix it in the simulated cluster.
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging-b }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/checkout/staging-b }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/checkout-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: staging-b/values.yaml
              set:
                release.commit: '${{ freight.commits.checkout.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy checkout ${{ freight.version }} to staging-b'
          - uses: git-push
    - name: prod
      labels: { environment: production }
      freight:
        [
          {
            origin: app,
            sources:
              { stages: [staging-a, staging-b], availabilityStrategy: All },
          },
        ]
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/checkout/prod }
          every: 3s
          timeout: 2s
      gates:
        - name: staging-a-is-healthy
          condition: { stage: staging-a, type: Healthy, equals: 'True' }
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/checkout-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: prod/values.yaml
              set:
                release.commit: '${{ freight.commits.checkout.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy checkout ${{ freight.version }} to prod'
          - uses: git-push
