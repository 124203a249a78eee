apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: receipts
  title: Receipts
  description: Deploys images to staging with a commit, and to production with a pull request.
spec:
  origins:
    - name: app
      subscriptions:
        - image:
            repository: http://localhost:7008/images/receipts
  stages:
    - name: staging
      labels: { environment: staging }
      freight: [{ origin: app, sources: { direct: true } }]
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/receipts/staging }
          every: 3s
          timeout: 2s
      promotion:
        strategy: commit
        repository: http://127.0.0.1:7008/git/receipts-deploy.git
        update:
          path: staging/values.yaml
          set:
            image: '${{ freight.images.receipts.repository }}@${{ freight.images.receipts.digest }}'
            release.commit: '${{ freight.commits.receipts.id }}'
            release.version: '${{ freight.version }}'
      verification:
        tasks:
          - id: smoke
            name: Smoke test
            uses: http
            with:
              url: http://localhost:7009/smoke/receipts/staging
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
    - name: prod
      labels: { environment: production }
      freight: [{ origin: app, sources: { stages: [staging] } }]
      targets: [{ name: prod }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/receipts/prod }
          every: 3s
          timeout: 2s
      promotion:
        # Pushes a branch, then runs git-open-pr and git-wait-for-pr.
        strategy: pull-request
        repository: http://127.0.0.1:7008/git/receipts-deploy.git
        update:
          path: prod/values.yaml
          set:
            image: '${{ freight.images.receipts.repository }}@${{ freight.images.receipts.digest }}'
            release.commit: '${{ freight.commits.receipts.id }}'
            release.version: '${{ freight.version }}'
      verification:
        tasks:
          - id: smoke
            name: Smoke test
            uses: http
            with:
              url: http://localhost:7009/smoke/receipts/prod
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
