suite: deployments
# Every stage has automatic promotion. A stage without `freight` requests from the previous stage, or directly if it is first.
cases:
  - name: an older event of another target counts
    input:
      pipeline:
        stages:
          - name: qa
            targets:
              - name: a
              - name: b
            requiredTargets: all
          - name: prod
            targets:
              - name: prod
      event:
        id: e27
        stage: qa
        target: b
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:00:05Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        qa: f1
      seen:
        - id: e28
          stage: qa
          target: a
          revision: 1.0.1
          phase: Succeeded
          at: 2026-01-10T12:00:30Z
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
  - name: an older event counts if the newer one is from a same-named target in another stage
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: eu
          - name: qa
            targets:
              - name: eu
          - name: prod
            targets:
              - name: prod
      event:
        id: e29
        stage: dev
        target: eu
        revision: 1.0.2
        phase: Succeeded
        at: 2026-01-10T12:00:05Z
      freight:
        - id: f1
          revision: 1.0.1
        - id: f2
          revision: 1.0.2
      current:
        dev: f2
        qa: f1
      seen:
        - id: e30
          stage: qa
          target: eu
          revision: 1.0.1
          phase: Started
          at: 2026-01-10T12:00:30Z
    expect:
      status: 202
      promotes:
        - stage: qa
          freight: f2
  - name: an older failure after a success does not undo it
    input:
      pipeline:
        stages:
          - name: qa
            targets:
              - name: a
              - name: b
            requiredTargets: all
          - name: prod
            targets:
              - name: prod
      event:
        id: e33
        stage: qa
        target: b
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:00:40Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        qa: f1
      seen:
        - id: e34
          stage: qa
          target: a
          revision: 1.0.1
          phase: Succeeded
          at: 2026-01-10T12:00:30Z
        - id: e35
          stage: qa
          target: a
          revision: 1.0.1
          phase: Failed
          at: 2026-01-10T12:00:10Z
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
  - name: a success older than a failure by one millisecond
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e42
        stage: dev
        target: dev
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:00:09.999Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        dev: f1
      seen:
        - id: e43
          stage: dev
          target: dev
          revision: 1.0.1
          phase: Failed
          at: 2026-01-10T12:00:10.000Z
    expect:
      status: 202
      promotes: []
  - name: a rejected event does not count as its target's newest
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e46
        stage: dev
        target: dev
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:00:10Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        dev: f1
      seen:
        - id: e47
          stage: dev
          target: dev
          phase: Failed
          at: 2026-01-10T12:00:30Z
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
  - name: an event of exactly five minutes ago
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e68
        stage: dev
        target: dev
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:00:00Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        dev: f1
      now: 2026-01-10T12:05:00Z
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
  - name: an event more than five minutes ahead
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e71
        stage: dev
        target: dev
        revision: 1.0.1
        phase: Succeeded
        at: 2026-01-10T12:10:00.001Z
      freight:
        - id: f1
          revision: 1.0.1
      current:
        dev: f1
      now: 2026-01-10T12:05:00Z
    expect:
      status: 401
      promotes: []
  - name: a blank revision counts as missing
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e59
        stage: dev
        target: dev
        revision: '  '
        phase: Succeeded
      freight:
        - id: f1
          revision: 1.0.1
    expect:
      status: 422
  - name: of two freights with one version, the stage's current one matches
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e97
        stage: dev
        target: dev
        revision: 1.0.1
        phase: Succeeded
      freight:
        - id: f1
          revision: 1.0.1
        - id: f2
          revision: 1.0.1
      current:
        dev: f1
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
  - name: drift ends once the target reports the expected revision
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: qa
            targets:
              - name: qa
          - name: prod
            targets:
              - name: prod
      event:
        id: e106
        stage: qa
        target: qa
        revision: 1.0.1
        phase: Succeeded
      freight:
        - id: f1
          revision: 1.0.1
        - id: f2
          revision: 1.0.2
      current:
        dev: f2
        qa: f1
      seen:
        - id: e107
          stage: qa
          target: qa
          revision: 1.0.2
          phase: Succeeded
    expect:
      status: 202
      drift: null
  - name: a report of previous freight is drift when newer freight is current
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: qa
            targets:
              - name: qa
          - name: prod
            targets:
              - name: prod
      event:
        id: e109
        stage: qa
        target: qa
        revision: 1.0.1
        phase: Succeeded
      freight:
        - id: f1
          revision: 1.0.1
          status:
            verifiedIn:
              dev: {}
              qa: {}
        - id: f2
          revision: 1.0.2
      current:
        dev: f2
        qa: f2
    expect:
      status: 202
      promotes: []
      drift: qa
  - name: a tag with a digest matches freight by its tag
    input:
      pipeline:
        stages:
          - name: dev
            targets:
              - name: dev
          - name: prod
            targets:
              - name: prod
      event:
        id: e96
        stage: dev
        target: dev
        revision: 6.7.0@sha256:abababababababababababababababababababababababababababababababab
        phase: Succeeded
      freight:
        - id: f1
          revision: 6.7.0
      current:
        dev: f1
    expect:
      status: 202
      promotes:
        - stage: prod
          freight: f1
