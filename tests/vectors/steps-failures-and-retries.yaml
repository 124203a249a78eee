suite: steps
# does: see steps.yaml; of a list, one after another at each attempt
cases:
  - name: errored then failed is errored
    source: domain.md
    input:
      steps:
        - id: a
          does: error
        - id: b
          does: fail
          if: failure()
    expect:
      phase: Errored
      steps:
        - Errored
        - Failed
      ran:
        - a
        - b
  - name: failed with error passed over is failed
    source: domain.md
    input:
      steps:
        - id: a
          does: error
          continueOnError: true
        - id: b
          does: fail
    expect:
      phase: Failed
      steps:
        - Errored
        - Failed
  - name: what may be passed over is no failure to failure() and success()
    source: Kargo
    input:
      steps:
        - id: a
          does: fail
          continueOnError: true
        - id: b
          does: succeed
          if: failure()
        - id: c
          does: succeed
          if: success()
    expect:
      phase: Succeeded
      steps:
        - Failed
        - Skipped
        - Succeeded
      ran:
        - a
        - c
  - name: status of what was passed over
    source: domain.md
    input:
      steps:
        - id: a
          does: error
          continueOnError: true
        - id: b
          does: succeed
          if: status('a') == 'Errored'
    expect:
      phase: Succeeded
      steps:
        - Errored
        - Succeeded
  - name: the status of a later step cannot be asked
    source: domain.md bad one is errored
    input:
      steps:
        - id: a
          does: succeed
          if: status('b') == 'Succeeded'
        - id: b
          does: succeed
    expect:
      phase: Errored
      steps:
        - Errored
        - Skipped
      ran: []
  - name: a condition that is true runs after a failure; only without one it is skipped
    source: domain.md, only empty skips
    input:
      steps:
        - id: a
          does: fail
        - id: b
          does: succeed
          if: 'true'
    expect:
      phase: Failed
      steps:
        - Failed
        - Succeeded
      ran:
        - a
        - b
  - name: what was skipped for a failure does not end the failure
    source: domain.md
    input:
      steps:
        - id: a
          does: fail
        - id: b
          does: succeed
        - id: c
          does: succeed
          if: failure()
        - id: d
          does: succeed
    expect:
      phase: Failed
      steps:
        - Failed
        - Skipped
        - Succeeded
        - Skipped
      ran:
        - a
        - c
  - name: a condition that is wrong may be passed over
    source: domain.md
    input:
      steps:
        - id: a
          does: succeed
          if: nonsense(
          continueOnError: true
        - id: b
          does: succeed
    expect:
      phase: Succeeded
      steps:
        - Errored
        - Succeeded
      ran:
        - b
  - name: a kind that nobody provides is not missed where it is skipped
    source: domain.md, if before the first start
    input:
      steps:
        - id: a
          does: no-such-kind
          if: 'false'
        - id: b
          does: succeed
    expect:
      phase: Succeeded
      steps:
        - Skipped
        - Succeeded
      ran:
        - b
  - name: an error of the cleanup that may be passed over leaves the first failure
    source: domain.md
    input:
      steps:
        - id: a
          does: fail
        - id: b
          does: error
          if: always()
          continueOnError: true
    expect:
      phase: Failed
      steps:
        - Failed
        - Errored
  - name: a step that runs for just less than its timeout
    source: domain.md
    input:
      now: 2026-01-10T12:00:00Z
      steps:
        - id: a
          does: running
          retry:
            timeout: 1h
      resume:
        currentStep: 0
        startedAt:
          a: 2026-01-10T11:00:00.001Z
      passes: 1
    expect:
      phase: Running
      steps:
        - Running
  - name: a step that runs for exactly its timeout
    source: equal is enough
    input:
      now: 2026-01-10T12:00:00Z
      steps:
        - id: a
          does: running
          retry:
            timeout: 1h
      resume:
        currentStep: 0
        startedAt:
          a: 2026-01-10T11:00:00Z
      passes: 1
    expect:
      phase: Errored
      steps:
        - Errored
  - name: the condition of a step that has started is not asked again
    source: domain.md, evaluated once before the first start
    input:
      steps:
        - id: a
          does: succeed
        - id: b
          does: succeed
          if: 'false'
      resume:
        currentStep: 1
        done:
          a: Succeeded
        startedAt:
          b: 2026-01-10T11:59:00Z
    expect:
      phase: Succeeded
      steps:
        - Succeeded
        - Succeeded
      ran:
        - b
  - name: an answer between two errors begins the count anew
    source: domain.md, consecutive
    input:
      steps:
        - id: a
          does:
            - error
            - running
            - error
            - succeed
          retry:
            errorThreshold: 2
    expect:
      phase: Succeeded
      attempts:
        a: 4
  - name: errors in a row reach the threshold, those before an answer do not count
    source: domain.md, consecutive
    input:
      steps:
        - id: a
          does:
            - error
            - running
            - error
            - error
            - succeed
          retry:
            errorThreshold: 2
    expect:
      phase: Errored
      attempts:
        a: 4
  - name: failures count whether returned or thrown, and the last says how it ends
    source: domain.md, for any reason
    input:
      steps:
        - id: a
          does:
            - fail
            - error
            - succeed
          retry:
            errorThreshold: 2
    expect:
      phase: Errored
      steps:
        - Errored
      attempts:
        a: 2
  - name: thrown first and returned then is failed
    source: domain.md, for any reason
    input:
      steps:
        - id: a
          does:
            - error
            - fail
            - succeed
          retry:
            errorThreshold: 2
    expect:
      phase: Failed
      steps:
        - Failed
      attempts:
        a: 2
  - name: a terminal error ends a step that is being tried again
    source: domain.md
    input:
      steps:
        - id: a
          does:
            - error
            - terminal
            - succeed
          retry:
            errorThreshold: 5
    expect:
      phase: Errored
      attempts:
        a: 2
  - name: succeeds at the last permitted attempt
    source: domain.md
    input:
      steps:
        - id: a
          does:
            - error
            - fail
            - succeed
          retry:
            errorThreshold: 3
    expect:
      phase: Succeeded
      attempts:
        a: 3
  - name: an error after the timeout is not tried again, however many are allowed
    source: domain.md
    input:
      now: 2026-01-10T12:00:00Z
      steps:
        - id: a
          does: error
          retry:
            timeout: 1h
            errorThreshold: 9
      resume:
        currentStep: 0
        startedAt:
          a: 2026-01-10T10:00:00Z
      passes: 1
    expect:
      phase: Errored
      steps:
        - Errored
  - name: maps whose braces end like an expression
    source: domain.md
    input:
      steps:
        - id: a
          does: tell
          with:
            m: "${{ {'a': {'b': 1}} }}"
            n: "${{ {'a': {'b': 1}}}}"
    expect:
      outputs:
        a:
          m:
            a:
              b: 1
          n:
            a:
              b: 1
  - name: an expression that yields an expression is not evaluated again
    source: domain.md
    input:
      steps:
        - id: a
          does: tell
          with:
            m: ${{ '$' + '{{ 1 + 1 }}' }}
        - id: b
          does: tell
          with:
            m: ${{ outputs.a.m }}
            t: x ${{ outputs.a.m }}
    expect:
      outputs:
        a:
          m: ${{ 1 + 1 }}
        b:
          m: ${{ 1 + 1 }}
          t: x ${{ 1 + 1 }}
  - name: within a bundle that may be passed over its failure counts, after it not
    source: domain.md
    input:
      steps:
        - id: x
          does: task:b
          continueOnError: true
        - id: y
          does: succeed
          if: failure()
        - id: z
          does: succeed
          if: status('x') == 'Errored'
      bundles:
        b:
          steps:
            - id: a
              does: error
            - id: b
              does: succeed
              if: failure()
    expect:
      phase: Succeeded
      steps:
        - Errored
        - Succeeded
        - Skipped
        - Succeeded
  - name: nested continueOnError of the inner
    source: domain.md
    input:
      steps:
        - id: x
          does: task:o
        - id: y
          does: succeed
      bundles:
        o:
          steps:
            - id: i
              does: task:i
              continueOnError: true
            - id: c
              does: succeed
        i:
          steps:
            - id: a
              does: fail
            - id: b
              does: succeed
    expect:
      phase: Succeeded
      steps:
        - Failed
        - Skipped
        - Succeeded
        - Succeeded
  - name: a bundle with a condition looks at what fails in it only, also in a later target
    source: docs
    input:
      targets:
        - eu
        - us
      steps:
        - id: a
          does: fail
          if: target.name == 'eu'
        - id: x
          does: task:b
          if: always()
      bundles:
        b:
          steps:
            - id: a
              does: succeed
            - id: b
              does: succeed
              if: success()
    expect:
      phase: Failed
      steps:
        - Failed
        - Succeeded
        - Succeeded
        - Skipped
        - Succeeded
        - Succeeded
