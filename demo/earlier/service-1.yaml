# The steps deploy nothing, so that these components need no deployment repositories.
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
      description: Number of replicas in production.
      default: 2
      minimum: 1
  stages:
    - name: dev
      environment: development
      promotion:
        steps: [{ uses: 'task:deploy' }]
    - name: staging
      environment: staging
      promotion:
        steps: [{ uses: 'task:deploy' }]
    - name: prod
      environment: production
      promotion:
        steps:
          - uses: task:deploy
            with: { count: '${{ parameters.replicas }}' }
  tasks:
    deploy:
      parameters:
        count: { default: 1 }
      steps:
        - uses: compose-output
          with:
            image: 'shop/${{ entity.metadata.name }}:${{ freight.version }}'
            replicas: ${{ parameters.count }}
