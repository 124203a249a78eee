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
      description: Number of replicas in production.
      default: 2
      minimum: 2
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
      gates:
        - name: owner
          approval: { from: [owner] }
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
