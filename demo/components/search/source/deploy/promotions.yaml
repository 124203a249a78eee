apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: search
  title: Search
  description: Deploys to two regions, runs smoke tests, and rolls back automatically.
spec:
  origins:
    - name: app
      subscriptions:
        - git:
            url: http://127.0.0.1:7008/git/search.git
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
          with: { url: http://localhost:7009/health/search/dev }
          every: 3s
          timeout: 2s
      promotion:
        steps:
          - { uses: 'task:set-release', id: set, with: { target: dev } }
    - name: staging
      labels: { environment: staging }
      freight: [{ origin: app, sources: { stages: [dev] } }]
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions:
        - type: Healthy
          uses: http
          with: { url: http://localhost:7009/health/search/staging }
          every: 3s
          timeout: 2s
      promotion:
        steps:
          - { uses: 'task:set-release', id: set, with: { target: staging } }
      verification:
        timeout: 5m
        tasks:
          - id: smoke
            name: Smoke test
            uses: http
            with:
              url: http://localhost:7009/smoke/search/staging
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
    - name: prod
      labels: { environment: production }
      freight: [{ origin: app, sources: { stages: [staging] } }]
      links: [{ title: Cluster, url: 'http://localhost:7009/' }]
      targets:
        - name: eu
          links:
            - { title: Health, url: 'http://localhost:7009/health/search/eu' }
        - name: us
          links:
            - { title: Health, url: 'http://localhost:7009/health/search/us' }
      requiredTargets: all
      healthy: [Healthy]
      conditions:
        - type: Healthy
          target: eu
          uses: http
          with: { url: http://localhost:7009/health/search/eu }
          every: 3s
          timeout: 2s
        - type: Healthy
          target: us
          uses: http
          with: { url: http://localhost:7009/health/search/us }
          every: 3s
          timeout: 2s
      promotion:
        forEachTarget: true
        steps:
          - uses: task:set-release
            id: set
            with: { target: '${{ target.name }}' }
      verification:
        timeout: 5m
        tasks:
          - id: smoke-eu
            name: Smoke test in eu
            uses: http
            with:
              url: http://localhost:7009/smoke/search/eu
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
          - id: smoke-us
            name: Smoke test in us
            uses: http
            with:
              url: http://localhost:7009/smoke/search/us
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
      promotionTasks:
        - id: announce
          name: Announce in chat
          uses: http
          with:
            url: http://localhost:7009/announcements/search
            method: POST
            json: { text: 'search ${{ freight.version }} is in production' }
          blocking: false
          retry: { limit: 1 }
  tasks:
    set-release:
      description: Writes the version into the deployment repository.
      parameters:
        target: { description: The directory of the target. }
      steps:
        - uses: git-clone
          id: repo
          with:
            url: http://127.0.0.1:7008/git/search-deploy.git
            branch: main
        - uses: yaml-update
          id: update
          with:
            path: '${{ parameters.target }}/values.yaml'
            set:
              release.commit: '${{ freight.commits.search.id }}'
              release.version: '${{ freight.version }}'
        - uses: git-commit
          id: commit
          with:
            message: 'Deploy search ${{ freight.version }} to ${{ parameters.target }}'
        - uses: git-push
          id: push
