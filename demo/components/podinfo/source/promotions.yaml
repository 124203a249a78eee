apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: podinfo
  title: Podinfo
  description: A linear pipeline from dev through staging to production.
spec:
  origins:
    - name: app
      subscriptions:
        - git:
            url: http://127.0.0.1:7008/git/podinfo.git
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
          with: { url: http://localhost:7009/health/podinfo/dev }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/podinfo-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: dev/values.yaml
              set:
                release.commit: '${{ freight.commits.podinfo.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy podinfo ${{ freight.version }} to dev'
          - uses: git-push
    - name: staging
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/podinfo/staging }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/podinfo-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: staging/values.yaml
              set:
                release.commit: '${{ freight.commits.podinfo.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy podinfo ${{ freight.version }} to staging'
          - uses: git-push
    - name: prod
      labels: { environment: production }
      freight: [{ origin: app, sources: { stages: [staging] } }]
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/podinfo/prod }
          every: 3s
          timeout: 2s
      promotion:
        vars: { repo: http://127.0.0.1:7008/git/podinfo-deploy.git }
        steps:
          - uses: git-clone
            with: { url: '${{ vars.repo }}', branch: main }
          - uses: yaml-update
            with:
              path: prod/values.yaml
              set:
                release.commit: '${{ freight.commits.podinfo.id }}'
                release.version: '${{ freight.version }}'
          - uses: git-commit
            with:
              message: 'Deploy podinfo ${{ freight.version }} to prod'
          - uses: git-push
