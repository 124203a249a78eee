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
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/podinfo-deploy.git
    update:
      path: ${{ stage.name }}/values.yaml
      set:
        release.commit: ${{ freight.commits.podinfo.id }}
        release.version: ${{ freight.version }}
  stages:
    - name: dev
      targets: [{ name: dev }]
      healthy: [Healthy]
      conditions: &health
        - type: Healthy
          uses: http
          with:
            url: http://localhost:7009/health/podinfo/${{ stage.name }}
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
