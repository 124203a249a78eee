suite: deployments
# Every stage has automatic promotion. A stage without `freight` requests from the previous stage, or directly if it is first.
cases:
  - name: a deployment to dev promotes to qa
    source: Weave pipeline controller
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: qa, targets: [{ name: qa }, { name: perf }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: qa, freight: f1 }] }
  - name: one of two targets is enough
    source: Weave pipeline controller, at least one target
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: qa, targets: [{ name: qa }, { name: perf }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight:
        [{ id: f1, revision: 1.0.1, status: { verifiedIn: { dev: {} } } }]
      current: { dev: f1, qa: f1 }
      event:
        { id: e2, stage: qa, target: perf, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: with requiredTargets all, one of two is not enough
    source: Weave pipeline controller, level-triggered
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: all,
                targets: [{ name: qa }, { name: perf }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { qa: f1 }
      event:
        { id: e1, stage: qa, target: perf, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: with requiredTargets all, the second of two is enough
    source: Weave pipeline controller, level-triggered
    input:
      pipeline:
        {
          stages:
            [
              {
                name: qa,
                requiredTargets: all,
                targets: [{ name: qa }, { name: perf }],
              },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { qa: f1 }
      seen:
        [{ id: e1, stage: qa, target: perf, revision: 1.0.1, phase: Succeeded }]
      event:
        { id: e2, stage: qa, target: qa, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [{ stage: prod, freight: f1 }] }
  - name: a duplicate event does nothing
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: qa, targets: [{ name: qa }, { name: perf }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      seen:
        [{ id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Succeeded }]
      event:
        { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: the last stage promotes nothing
    source: Weave, promotions happen for all the environments but the last one
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { prod: f1 }
      event:
        { id: e1, stage: prod, target: prod, revision: 1.0.1, phase: Succeeded }
    expect: { status: 202, promotes: [] }
  - name: an unknown revision in the first stage becomes freight and is promoted
    source: Weave pipeline controller
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event:
        { id: e1, stage: dev, target: dev, revision: 2.0.0, phase: Succeeded }
    expect: { status: 202, creates: 2.0.0 }
  - name: an unknown revision in a later stage is drift
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: qa, targets: [{ name: qa }, { name: perf }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event:
        { id: e1, stage: qa, target: perf, revision: 9.9.9, phase: Succeeded }
    expect: { status: 202, promotes: [], drift: perf }
  - name: an event without a revision
    source: Weave pipeline controller
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event: { id: e1, stage: dev, target: dev, phase: Succeeded }
    expect: { status: 422, promotes: [] }
  - name: an event of a stage that does not exist
    source: Weave pipeline controller
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event:
        { id: e1, stage: qa, target: dev, revision: 1.0.1, phase: Succeeded }
    expect: { status: 422, promotes: [] }
  - name: an event of a target that the stage does not have
    source: Weave pipeline controller
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      event:
        {
          id: e1,
          stage: dev,
          target: elsewhere,
          revision: 1.0.1,
          phase: Succeeded,
        }
    expect: { status: 422, promotes: [] }
  - name: a failed deployment promotes nothing
    input:
      pipeline:
        {
          stages:
            [
              { name: dev, targets: [{ name: dev }] },
              { name: prod, targets: [{ name: prod }] },
            ],
        }
      freight: [{ id: f1, revision: 1.0.1 }]
      current: { dev: f1 }
      event: { id: e1, stage: dev, target: dev, revision: 1.0.1, phase: Failed }
    expect: { status: 202, promotes: [] }
