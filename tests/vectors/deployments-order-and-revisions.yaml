suite: deployments
# every stage is promoted to automatically; freight left out of a stage requests from the stage before, the first directly
cases:
  - name: older of another target counts
    source: domain.md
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
  - name: older than what a target of that name in another stage said counts
    source: domain.md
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
    source: domain.md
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
    source: domain.md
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
  - name: what was refused is not the newest of its target
    source: domain.md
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
    source: domain.md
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
    source: domain.md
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
  - name: a revision of blanks is none
    source: domain.md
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
  - name: of two freights of one version the one that the stage runs is meant
    source: domain.md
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
  - name: drift is over once the target reports what it should run
    source: domain.md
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
  - name: freight that ran there before, and newer is current, is drift
    source: domain.md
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
  - name: a tag with its digest names freight that is known by the tag
    source: domain.md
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
