# The versions of the template. They are strings, so that Backstage substitutes the port.
- |
  apiVersion: promotions/v1alpha1
  kind: PipelineTemplate
  metadata:
    name: service
    version: 1
    description: From dev through staging to production.
  spec:
    parameters:
      replicas:
        type: integer
        description: Number of replicas.
        default: 2
        minimum: 1
    origins:
      - name: app
        subscriptions:
          - git:
              url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/${{ entity.metadata.name }}.git
              tags: { constraint: '>=1.0.0' }
    promotion:
      strategy: commit
      repository: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/${{ entity.metadata.name }}-deploy.git
      update:
        path: ${{ stage.name }}/values.yaml
        set:
          replicas: ${{ parameters.replicas }}
          release.commit: ${{ freight.commits[entity.metadata.name].id }}
          release.version: ${{ freight.version }}
    stages:
      - name: dev
        targets: [dev]
      - name: staging
        targets: [staging]
      - name: prod
        targets: [prod]
- |
  apiVersion: promotions/v1alpha1
  kind: PipelineTemplate
  metadata:
    name: service
    version: 2
    description: Production requires the owner's approval and at least two replicas.
  spec:
    parameters:
      replicas:
        type: integer
        description: Number of replicas.
        default: 2
        minimum: 2
    origins:
      - name: app
        subscriptions:
          - git:
              url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/${{ entity.metadata.name }}.git
              tags: { constraint: '>=1.0.0' }
    promotion:
      strategy: commit
      repository: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/${{ entity.metadata.name }}-deploy.git
      update:
        path: ${{ stage.name }}/values.yaml
        set:
          replicas: ${{ parameters.replicas }}
          release.commit: ${{ freight.commits[entity.metadata.name].id }}
          release.version: ${{ freight.version }}
    stages:
      - name: dev
        targets: [dev]
      - name: staging
        targets: [staging]
      - name: prod
        targets: [prod]
        gates:
          - name: owner
            approval: { from: [owner] }
