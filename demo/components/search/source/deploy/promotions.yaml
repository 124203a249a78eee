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
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/search-deploy.git
    forEachTarget: true
    update:
      path: ${{ target.name }}/values.yaml
      set:
        release.commit: ${{ freight.commits.search.id }}
        release.version: ${{ freight.version }}
  stages:
    - name: dev
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions: &health
        - &check
          type: Healthy
          uses: http
          with:
            url: http://localhost:7009/health/search/${{ stage.name }}
          every: 3s
          timeout: 2s
    - name: staging
      targets: [{ name: staging }]
      healthy: [Healthy]
      conditions: *health
      verification:
        timeout: 5m
        tasks:
          - id: smoke
            name: Smoke test
            uses: http
            with: &smoke
              url: http://localhost:7009/smoke/search/staging
              successExpression: response.body.passed
              failureExpression: response.body.failed
              every: 1s
    - name: prod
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
        - <<: *check
          target: eu
          with: { url: http://localhost:7009/health/search/eu }
        - <<: *check
          target: us
          with: { url: http://localhost:7009/health/search/us }
      verification:
        timeout: 5m
        tasks:
          - id: smoke-eu
            name: Smoke test in eu
            uses: http
            with: { <<: *smoke, url: http://localhost:7009/smoke/search/eu }
          - id: smoke-us
            name: Smoke test in us
            uses: http
            with: { <<: *smoke, url: http://localhost:7009/smoke/search/us }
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
