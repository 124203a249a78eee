suite: steps
# does: see steps.yaml; a list gives the behavior per attempt
cases:
  - name: errored then failed is errored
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
  - name: a failure after an ignored error is failed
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
  - name: a continueOnError failure does not affect failure() and success()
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
  - name: status of a step with an ignored failure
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
  - name: the status of a later step is not available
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
  - name: a true condition without a status function does not run a step after a failure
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
        - Skipped
      ran:
        - a
  - name: a skipped step does not clear the failure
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
  - name: continueOnError covers an invalid condition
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
  - name: an unknown kind is no error in a skipped step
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
  - name: an ignored cleanup error keeps the first failure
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
  - name: the condition of a started step is not evaluated again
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
  - name: a result between two errors resets the count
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
  - name: only consecutive errors count towards the threshold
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
  - name: returned and thrown failures both count, and the last determines the phase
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
  - name: a thrown and then a returned failure is failed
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
  - name: a terminal error ends a step that is being retried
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
  - name: an error after the timeout is not retried, regardless of the threshold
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
  - name: a continueOnError bundle's failure counts inside it but not after it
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
  - name: continueOnError on an inner nested bundle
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
  - name: a conditional bundle considers only its own failures, also in a later target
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
