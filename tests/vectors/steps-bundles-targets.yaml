suite: steps
# does: see steps.yaml; `task:<name>` expands to a bundle's steps; `tell` outputs its configuration
cases:
  - name: a bundle expands to its steps, with IDs prefixed by the step that uses it
    source: Kargo, promotion task references are inflated
    input:
      steps:
        - { id: first, does: succeed }
        - { id: x, does: 'task:two' }
      bundles: { two: { steps: [{ id: a, does: succeed }, { does: succeed }] } }
    expect:
      {
        phase: Succeeded,
        steps: [Succeeded, Succeeded, Succeeded],
        ran: [first, x/a, x/step-2],
      }
  - name: parameters are evaluated where the bundle is used, and keep their types
    source: Kargo, task variables
    input:
      steps:
        - { id: a, does: tell, with: { n: 2 } }
        - {
            id: x,
            does: 'task:b',
            with: { n: '${{ outputs.a.n + 1 }}', list: [true, null] },
          }
      bundles:
        b:
          parameters: { n: {}, list: {}, more: { default: none } }
          steps:
            - {
                id: a,
                does: tell,
                with:
                  {
                    n: '${{ parameters.n * 10 }}',
                    list: '${{ parameters.list }}',
                    more: '${{ parameters.more }}',
                  },
              }
    expect:
      outputs:
        a: { n: 2 }
        x/a: { n: 30, list: [true, null], more: none }
  - name: within a bundle, an ID resolves to the bundle's step before an outer one
    source: Kargo, task outputs are scoped to the task
    input:
      steps:
        - { id: a, does: tell, with: { from: outside } }
        - { id: c, does: tell, with: { from: outside } }
        - { id: x, does: 'task:b' }
      bundles:
        b:
          steps:
            - { id: a, does: tell, with: { from: inside } }
            - {
                id: b,
                does: tell,
                with:
                  { a: '${{ outputs.a.from }}', c: '${{ outputs.c.from }}' },
              }
    expect:
      outputs:
        a: { from: outside }
        c: { from: outside }
        x/a: { from: inside }
        x/b: { a: inside, c: outside }
  - name: a bundle's outputs are visible outside under its ID
    source: Kargo, task outputs
    input:
      steps:
        - { id: x, does: 'task:outer' }
        - { id: y, does: tell, with: { n: '${{ outputs.x.deep.a.n }}' } }
      bundles:
        inner: { steps: [{ id: a, does: tell, with: { n: 7 } }] }
        outer: { steps: [{ id: deep, does: 'task:inner' }] }
    expect: { outputs: { x/deep/a: { n: 7 }, y: { n: 7 } } }
  - name: a false condition on a bundle skips all of its steps
    input:
      steps:
        - { id: x, does: 'task:b', if: 'false' }
        - { id: y, does: succeed }
      bundles:
        b:
          {
            steps:
              [{ id: a, does: fail }, { id: b, does: fail, if: 'always()' }],
          }
    expect: { phase: Succeeded, steps: [Skipped, Skipped, Succeeded], ran: [y] }
  - name: a bundle that runs after a failure runs all of its steps
    input:
      steps:
        - { id: a, does: fail }
        - { id: x, does: 'task:b', if: 'failure()' }
      bundles: { b: { steps: [{ id: b, does: succeed }, { does: succeed }] } }
    expect:
      {
        phase: Failed,
        steps: [Failed, Succeeded, Succeeded],
        ran: [a, x/b, x/step-2],
      }
  - name: a bundle with continueOnError skips its remaining steps after a failure, and the promotion succeeds
    source: Kargo, continueOnError of a task reference
    input:
      steps:
        - { id: x, does: 'task:b', continueOnError: true }
        - { id: y, does: succeed }
      bundles:
        { b: { steps: [{ id: a, does: error }, { id: b, does: succeed }] } }
    expect:
      { phase: Succeeded, steps: [Errored, Skipped, Succeeded], ran: [x/a, y] }
  - name: a condition of a bundle that cannot be evaluated is an error
    input:
      steps: [{ id: x, does: 'task:b', if: 'nonsense(' }]
      bundles: { b: { steps: [{ does: succeed }, { does: succeed }] } }
    expect: { phase: Errored, steps: [Errored, Skipped], ran: [] }
  - name: a parameter that cannot be evaluated is an error of the step that uses it
    input:
      steps: [{ id: x, does: 'task:b', with: { p: '${{ outputs.none }}' } }]
      bundles:
        b:
          parameters: { p: {} }
          steps:
            - { id: a, does: succeed }
            - { id: b, does: tell, with: { p: '${{ parameters.p }}' } }
    expect: { phase: Errored, steps: [Succeeded, Errored], ran: [x/a] }
  - name: the steps are run once for each target, in the order of the document
    input:
      targets: [eu, us]
      steps:
        - { id: a, does: tell, with: { to: '${{ target.name }}' } }
        - { id: b, does: tell, with: { from: '${{ outputs.a.to }}' } }
    expect:
      phase: Succeeded
      ran: [a@eu, b@eu, a@us, b@us]
      outputs:
        a@eu: { to: eu }
        b@eu: { from: eu }
        a@us: { to: us }
        b@us: { from: us }
  - name: a failing target skips the later ones
    input:
      targets: [eu, us]
      steps:
        - { id: a, does: fail, if: "target.name == 'eu'" }
        - { id: x, does: 'task:b' }
      bundles: { b: { steps: [{ id: a, does: succeed }] } }
    expect:
      { phase: Failed, steps: [Failed, Skipped, Skipped, Skipped], ran: [a@eu] }
  - name: a condition ignores the steps of other targets
    input:
      targets: [eu, us]
      steps:
        - {
            id: late,
            does: succeed,
            if: "target.name == 'us' && status('a') == 'Succeeded'",
          }
        - { id: a, does: succeed }
    expect: { phase: Errored, steps: [Skipped, Succeeded, Errored, Skipped] }
  - name: a started bundle resumes where it stopped
    source: Kargo, local orchestrator
    input:
      steps: [{ id: x, does: 'task:b', if: '!failure()' }]
      bundles:
        { b: { steps: [{ id: a, does: succeed }, { id: b, does: succeed }] } }
      resume: { currentStep: 1 }
    expect: { phase: Succeeded, ran: [x/b] }
