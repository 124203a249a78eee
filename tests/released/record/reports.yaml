apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: reports }
spec:
  origins: [{ name: app }]
  stages:
    # Its promotion waits in a step.
    - name: dev
      promotion:
        steps:
          - uses: compose-output
            id: built
            with: { version: '${{ freight.version }}' }
          - uses: wait-for-approval
            id: ask
            with: { from: [owner], message: Is the database backed up? }
          - uses: compose-output
            with:
              version: '${{ outputs.built.version }}'
              by: '${{ outputs.ask.approvedBy }}'
    # Its promotion has a clearing, an override, a lock and an expired lease.
    - name: staging
      gates:
        - { name: review, approval: { from: [owner] } }
        - { name: database, lock: reports-database }
      promotion:
        steps: [{ uses: compose-output, with: {} }]
    # Its promotion is a request that waits for approval.
    - name: prod
      freight: [{ origin: app, sources: { direct: true } }]
      gates:
        - { name: release, approval: { from: [owner] } }
      promotion:
        steps: [{ uses: compose-output, with: {} }]
