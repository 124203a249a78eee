suite: lifecycle
cases:
  - name: 'any: one of two failed, and the other may still succeed'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
        requiredTargets: any
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Failed
    expect:
      overall: Progressing
      states:
        verification: Pending
      tasks: {}
  - name: 'any: both failed'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
        requiredTargets: any
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Failed
        - target: b
          phase: Failed
    expect:
      overall: Failed
      states:
        deploy: Failed
        verification: Deprecated
  - name: 'all: one failed of two cannot be met now'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
        requiredTargets: all
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Failed
    expect:
      overall: Failed
      states:
        deploy: Failed
  - name: 'all: one failed before the second succeeded'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
        requiredTargets: all
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Succeeded
        - target: a
          phase: Failed
        - target: b
          phase: Succeeded
    expect:
      overall: Failed
      states:
        deploy: Failed
      tasks: {}
  - name: 'all: one failed and recovered'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
        requiredTargets: all
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Succeeded
        - target: a
          phase: Failed
        - target: b
          phase: Succeeded
        - target: a
          phase: Succeeded
    expect:
      overall: Progressing
      states:
        deploy: Succeeded
      tasks:
        smoke: Pending
        load: Pending
  - name: 'two of three: two failed, and one of them recovers'
    input:
      stage:
        name: prod
        targets:
          - name: a
          - name: b
          - name: c
        requiredTargets: 2
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: a
          phase: Failed
        - target: b
          phase: Failed
        - target: c
          phase: Succeeded
        - target: a
          phase: Succeeded
    expect:
      overall: Progressing
      states:
        deploy: Succeeded
  - name: a failed deployment that restarts
    input:
      stage:
        name: prod
        targets:
          - name: eu
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: eu
          phase: Failed
        - target: eu
          phase: Started
    expect:
      overall: Progressing
      states:
        deploy: Progressing
        verification: Pending
  - name: the timeout counts from the start of the phase, not from entry
    input:
      stage:
        name: prod
        targets:
          - name: eu
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
          timeout: 20m
      happens:
        - after: 30m
        - target: eu
          phase: Succeeded
    expect:
      overall: Progressing
      wakeAt: 2026-01-10T12:50:00Z
  - name: a shortened timeout expires immediately
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
          timeout: 20m
      happens:
        - after: 10m
        - declare:
            verification:
              timeout: 10m
              tasks:
                - id: smoke
                  uses: http
                - id: load
                  uses: http
                  blocking: false
    expect:
      overall: Failed
      states:
        verification: Failed
  - name: a removed timeout
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
          timeout: 20m
      happens:
        - after: 10m
        - declare:
            verification:
              tasks:
                - id: smoke
                  uses: http
                - id: load
                  uses: http
                  blocking: false
        - after: 1h
    expect:
      overall: Progressing
      wakeAt: null
  - name: rerunning verification after completion recreates the promotion tasks
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
        promotionTasks:
          - id: tag
            uses: http
          - id: notify
            uses: http
            blocking: false
      happens:
        - task: smoke
          state: Succeeded
        - task: load
          state: Succeeded
        - task: tag
          state: Succeeded
        - task: notify
          state: Succeeded
        - rerun: verification
        - task: smoke
          state: Succeeded
        - task: load
          state: Succeeded
    expect:
      overall: Progressing
      states:
        verification: Succeeded
        promotionTasks: Pending
      tasks:
        tag: Pending
        notify: Pending
      verified: true
  - name: promotion tasks cannot follow a second verification that failed
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
        promotionTasks:
          - id: tag
            uses: http
          - id: notify
            uses: http
            blocking: false
      happens:
        - task: smoke
          state: Succeeded
        - task: load
          state: Succeeded
        - task: tag
          state: Succeeded
        - task: notify
          state: Succeeded
        - rerun: verification
        - task: load
          state: Succeeded
        - task: smoke
          state: Failed
        - rerun: promotionTasks
    expect:
      refused: true
      overall: Failed
  - name: a superseded run cannot be rerun
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - freight: f2
        - rerun: verification
    expect:
      refused: true
      overall: Superseded
  - name: the same freight again continues its run
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - task: smoke
          state: Succeeded
        - after: 1m
        - freight: f1
    expect:
      overall: Progressing
      verified: false
  - name: superseded in the promotion tasks stays verified
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
        promotionTasks:
          - id: tag
            uses: http
          - id: notify
            uses: http
            blocking: false
      happens:
        - task: smoke
          state: Succeeded
        - task: load
          state: Succeeded
        - task: tag
          state: Progressing
        - freight: f2
    expect:
      overall: Superseded
      verified: true
      states:
        deploy: Succeeded
        verification: Succeeded
        promotionTasks: Deprecated
      tasks:
        tag: Deprecated
        notify: Deprecated
  - name: newer freight after a failed deployment
    input:
      stage:
        name: prod
        targets:
          - name: eu
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - target: eu
          phase: Failed
        - freight: f2
    expect:
      overall: Failed
      states:
        deploy: Failed
        verification: Deprecated
  - name: Unknown takes precedence over Warning
    input:
      stage:
        name: prod
        promotion:
          steps:
            - uses: wait
        verification:
          tasks:
            - id: smoke
              uses: http
            - id: load
              uses: http
              blocking: false
      happens:
        - task: smoke
          state: Unknown
        - task: load
          state: Failed
    expect:
      overall: Progressing
      states:
        verification: Unknown
      verified: false
