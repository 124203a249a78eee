suite: steps
# does: succeed | fail (result Failed) | error (throws) | terminal (throws a terminal error) | terminalFail | running | panic
cases:
  - name: three steps, the middle one is skipped by its own condition
    source: Kargo, local orchestrator
    input:
      {
        steps:
          [
            { id: a, does: succeed },
            { id: b, does: error, if: 'false' },
            { id: c, does: succeed, if: 'true' },
          ],
      }
    expect:
      { phase: Succeeded, steps: [Succeeded, Skipped, Succeeded], ran: [a, c] }
  - name: an unknown kind is an error and never starts
    source: Kargo, local orchestrator
    input: { steps: [{ id: a, does: 'no-such-kind' }] }
    expect: { phase: Errored, steps: [Errored], ran: [] }
  - name: a condition that cannot be evaluated is an error
    source: Kargo, local orchestrator
    input: { steps: [{ id: a, does: succeed, if: 'nonsense(' }] }
    expect: { phase: Errored, steps: [Errored], ran: [] }
  - name: a condition that is not a boolean is an error
    source: Kargo, evaluator
    input: { steps: [{ id: a, does: succeed, if: '"yes"' }] }
    expect: { phase: Errored, steps: [Errored], ran: [] }
  - name: later steps are skipped after a failure
    source: Kargo, local orchestrator
    input:
      {
        steps:
          [
            { id: a, does: succeed },
            { id: b, does: panic },
            { id: c, does: succeed },
          ],
      }
    expect:
      { phase: Errored, steps: [Succeeded, Errored, Skipped], ran: [a, b] }
  - name: always() runs after a failure, the promotion still fails
    source: Kargo, expression functions
    input:
      {
        steps:
          [{ id: a, does: fail }, { id: b, does: succeed, if: 'always()' }],
      }
    expect: { phase: Failed, steps: [Failed, Succeeded], ran: [a, b] }
  - name: a continueOnError failure does not fail the promotion
    source: Kargo, continueOnError
    input:
      {
        steps:
          [
            { id: a, does: error, continueOnError: true },
            { id: b, does: succeed },
          ],
      }
    expect: { phase: Succeeded, steps: [Errored, Succeeded], ran: [a, b] }
  - name: a terminal error is not retried
    source: Kargo, TerminalError
    input: { steps: [{ id: a, does: terminal, retry: { errorThreshold: 3 } }] }
    expect: { phase: Errored, steps: [Errored], attempts: { a: 1 } }
  - name: below the error threshold the promotion stays running
    input:
      {
        steps: [{ id: a, does: error, retry: { errorThreshold: 3 } }],
        passes: 1,
      }
    expect: { phase: Running, steps: [Running], attempts: { a: 1 } }
  - name: at the error threshold the promotion is errored
    source: Kargo, RetryableStepRunner
    input: { steps: [{ id: a, does: error, retry: { errorThreshold: 3 } }] }
    expect: { phase: Errored, steps: [Errored], attempts: { a: 3 } }
  - name: a step past its timeout is an error
    source: Kargo, local orchestrator
    input:
      {
        now: 2026-01-10T12:00:00Z,
        steps: [{ id: a, does: running, retry: { timeout: 1h } }],
        resume: { currentStep: 0, startedAt: { a: 2026-01-10T10:59:59Z } },
      }
    expect: { phase: Errored, steps: [Errored] }
  - name: resuming at the second step does not run the first again
    source: Kargo, local orchestrator
    input:
      {
        steps: [{ id: a, does: succeed }, { id: b, does: succeed }],
        resume: { currentStep: 1, done: { a: Succeeded } },
      }
    expect: { phase: Succeeded, ran: [b] }
  - name: a returned failure counts towards the threshold like a thrown one
    source: Kargo, RetryableStepRunner, for any reason
    input: { steps: [{ id: a, does: fail, retry: { errorThreshold: 2 } }] }
    expect: { phase: Failed, steps: [Failed], attempts: { a: 2 } }
  - name: a terminal failure is not retried
    source: Kargo, TerminalError
    input:
      { steps: [{ id: a, does: terminalFail, retry: { errorThreshold: 3 } }] }
    expect: { phase: Failed, steps: [Failed], attempts: { a: 1 } }
