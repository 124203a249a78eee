suite: decision
cases:
  - name: all met
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          origins: [{ name: app }],
          stages:
            [
              {
                name: dev,
                freight: [{ origin: app, sources: { direct: true } }],
              },
              {
                name: prod,
                freight: [{ origin: app, sources: { stages: [dev] } }],
                gates:
                  [
                    {
                      name: office,
                      window:
                        {
                          allow: [{ schedule: '0 9 * * 1-5', duration: 8h }],
                          timeZone: UTC,
                        },
                    },
                  ],
              },
            ],
        }
      stage: prod
      freight:
        {
          origin: app,
          status: { verifiedIn: { dev: { verifiedAt: 2026-01-12T09:30:00Z } } },
        }
    expect:
      {
        verdict: Eligible,
        requirements: { upstream: Met, office: Met },
        nextChangeAt: 2026-01-12T17:00:00Z,
      }
  - name: a closed window waits and reports until when, and users may approve meanwhile
    input:
      now: 2026-01-12T08:00:00Z
      pipeline:
        {
          origins: [{ name: app }],
          stages:
            [
              {
                name: dev,
                freight: [{ origin: app, sources: { direct: true } }],
              },
              {
                name: prod,
                freight: [{ origin: app, sources: { stages: [dev] } }],
                gates:
                  [
                    { name: release, approval: { count: 1 } },
                    {
                      name: office,
                      window:
                        {
                          allow: [{ schedule: '0 9 * * 1-5', duration: 8h }],
                          timeZone: UTC,
                        },
                    },
                  ],
              },
            ],
        }
      stage: prod
      freight:
        {
          origin: app,
          status: { verifiedIn: { dev: { verifiedAt: 2026-01-12T07:30:00Z } } },
        }
    expect:
      {
        verdict: Waiting,
        requirements: { office: Waiting, release: Waiting },
        nextChangeAt: 2026-01-12T09:00:00Z,
        eligibleAt: null,
      }
  - name: freight that is not verified upstream is blocked without evaluating gates
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          origins: [{ name: app }],
          stages:
            [
              {
                name: dev,
                freight: [{ origin: app, sources: { direct: true } }],
              },
              {
                name: prod,
                freight: [{ origin: app, sources: { stages: [dev] } }],
                gates: [{ name: release, approval: { count: 1 } }],
              },
            ],
        }
      stage: prod
      freight: { origin: app }
    expect:
      {
        verdict: Blocked,
        requirements: { upstream: Unmet, release: NotEvaluated },
        nextChangeAt: null,
        eligibleAt: null,
      }
  - name: an override passes a gate, not the upstream
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          origins: [{ name: app }],
          stages:
            [
              {
                name: dev,
                freight: [{ origin: app, sources: { direct: true } }],
              },
              {
                name: prod,
                freight: [{ origin: app, sources: { stages: [dev] } }],
                gates:
                  [
                    {
                      name: office,
                      window:
                        {
                          allow: [{ schedule: '0 9 * * 1-5', duration: 8h }],
                          timeZone: UTC,
                        },
                    },
                  ],
              },
            ],
        }
      stage: prod
      freight:
        {
          origin: app,
          status: { verifiedIn: { dev: { verifiedAt: 2026-01-12T07:30:00Z } } },
        }
      overrides:
        [
          {
            gate: office,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect:
      {
        verdict: Eligible,
        requirements: { office: Overridden },
        nextChangeAt: 2026-01-12T21:00:00Z,
      }
  - name: a sign-off of a gate does not skip the soak
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          origins: [{ name: app }],
          stages:
            [
              {
                name: dev,
                freight: [{ origin: app, sources: { direct: true } }],
              },
              {
                name: prod,
                freight:
                  [
                    {
                      origin: app,
                      sources: { stages: [dev], requiredSoakTime: 2h },
                    },
                  ],
                gates: [{ name: release, approval: { count: 1 } }],
              },
            ],
        }
      stage: prod
      freight:
        {
          origin: app,
          status:
            {
              currentlyIn: { dev: { since: 2026-01-12T09:00:00Z } },
              verifiedIn: { dev: { verifiedAt: 2026-01-12T09:30:00Z } },
            },
        }
      approvals: [{ gate: release, by: 'user:default/bob', decision: approve }]
    expect:
      {
        verdict: Waiting,
        requirements: { soak: Waiting },
        nextChangeAt: 2026-01-12T11:00:00Z,
        eligibleAt: 2026-01-12T11:00:00Z,
      }
  - name: a soak, then a wait that counts from its end
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              { name: dev },
              {
                name: prod,
                freight:
                  [
                    {
                      origin: default,
                      sources: { stages: [dev], requiredSoakTime: 2h },
                    },
                  ],
                gates: [{ name: rest, wait: 15m }],
              },
            ],
        }
      stage: prod
      freight:
        {
          status:
            {
              currentlyIn: { dev: { since: 2026-01-12T09:00:00Z } },
              verifiedIn: { dev: { verifiedAt: 2026-01-12T09:10:00Z } },
            },
        }
    expect:
      {
        verdict: Waiting,
        requirements: { soak: Waiting, rest: Waiting },
        nextChangeAt: 2026-01-12T11:00:00Z,
        eligibleAt: 2026-01-12T11:15:00Z,
      }
  - name: a wait counts from when enough upstreams had verified the freight
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              { name: a },
              { name: b },
              {
                name: prod,
                freight:
                  [
                    {
                      origin: default,
                      sources: { stages: [a, b], availabilityStrategy: All },
                    },
                  ],
                gates: [{ name: rest, wait: 1h }],
              },
            ],
        }
      stage: prod
      freight:
        {
          status:
            {
              verifiedIn:
                {
                  a: { verifiedAt: 2026-01-12T08:00:00Z },
                  b: { verifiedAt: 2026-01-12T09:30:00Z },
                },
            },
        }
    expect:
      {
        verdict: Waiting,
        requirements: { rest: Waiting },
        nextChangeAt: 2026-01-12T10:30:00Z,
        eligibleAt: 2026-01-12T10:30:00Z,
      }
  - name: a wait does not start before the freight is verified
    input:
      pipeline:
        {
          stages:
            [{ name: dev }, { name: prod, gates: [{ name: rest, wait: 15m }] }],
        }
      stage: prod
    expect:
      {
        verdict: Blocked,
        requirements: { upstream: Unmet, rest: NotEvaluated },
        nextChangeAt: null,
        eligibleAt: null,
      }
  - name: a wait of cleared freight counts from the clearing
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [{ name: dev }, { name: prod, gates: [{ name: rest, wait: 1h }] }],
        }
      stage: prod
      freight:
        { status: { approvedFor: { prod: { at: 2026-01-12T09:30:00Z } } } }
    expect:
      {
        verdict: Waiting,
        requirements: { upstream: Overridden, rest: Waiting },
        eligibleAt: 2026-01-12T10:30:00Z,
      }
  - name: an approval that expires is the next change
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [{ name: release, approval: { count: 2, expiresAfter: 4h } }],
              },
            ],
        }
      stage: prod
      approvals:
        [
          { gate: release, by: 'user:default/bob', at: 2026-01-12T07:00:00Z },
          { gate: release, by: 'user:default/cyd', at: 2026-01-12T09:00:00Z },
        ]
    expect:
      {
        verdict: Eligible,
        requirements: { release: Met },
        nextChangeAt: 2026-01-12T11:00:00Z,
        eligibleAt: null,
      }
  - name: each approval gate needs its own approvers
    input:
      pipeline:
        stages:
          - name: prod
            gates:
              - { name: release, approval: { from: ['group:default/release'] } }
              - {
                  name: security,
                  approval: { from: ['group:default/security'] },
                }
      stage: prod
      members:
        {
          'group:default/release': ['user:default/bob'],
          'group:default/security': ['user:default/sue'],
        }
      approvals:
        [
          { gate: release, by: 'user:default/bob' },
          { gate: security, by: 'user:default/bob' },
        ]
    expect:
      {
        verdict: Waiting,
        requirements: { release: Met, security: Waiting },
        nextChangeAt: null,
        eligibleAt: null,
      }
  - name: the requester cannot approve their own request
    source: GitHub, prevent self-review
    input:
      pipeline:
        { stages: [{ name: prod, gates: [{ name: release, approval: {} }] }] }
      stage: prod
      actor: user:default/ada
      approvals: [{ gate: release, by: 'user:default/ada' }]
    expect: { verdict: Waiting, requirements: { release: Waiting } }
  - name: the actor's approval counts for another requester
    source: GitHub, prevent self-review
    input:
      pipeline:
        { stages: [{ name: prod, gates: [{ name: release, approval: {} }] }] }
      stage: prod
      actor: user:default/bob
      approvals: [{ gate: release, by: 'user:default/ada' }]
    expect: { verdict: Eligible, requirements: { release: Met } }
  - name: one rejection blocks
    source: Kargo, wait-for-approval
    input:
      pipeline:
        { stages: [{ name: prod, gates: [{ name: release, approval: {} }] }] }
      stage: prod
      approvals:
        [
          { gate: release, by: 'user:default/bob' },
          { gate: release, by: 'user:default/dan', decision: reject },
        ]
    expect: { verdict: Blocked, requirements: { release: Unmet } }
  - name: approvals for other freight or stages are ignored
    input:
      pipeline:
        { stages: [{ name: prod, gates: [{ name: release, approval: {} }] }] }
      stage: prod
      freight: { id: aaa }
      approvals:
        [
          { gate: release, by: 'user:default/bob', freight: bbb },
          { gate: release, by: 'user:default/bob', stage: staging },
        ]
    expect: { verdict: Waiting, requirements: { release: Waiting } }
  - name: a condition that has not held for long enough, in map notation
    source: GitOps Promoter, commit status timer
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: healthy,
                      condition:
                        {
                          stage: prod,
                          type: Healthy,
                          equals: 'True',
                          for: 30m,
                        },
                    },
                  ],
              },
            ],
        }
      stage: prod
      conditions:
        {
          prod:
            {
              Healthy:
                { status: 'True', lastTransitionAt: 2026-01-12T09:50:00Z },
            },
        }
    expect:
      {
        verdict: Waiting,
        requirements: { healthy: Waiting },
        nextChangeAt: 2026-01-12T10:20:00Z,
        eligibleAt: 2026-01-12T10:20:00Z,
      }
  - name: a condition that expires, in list notation
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: healthy,
                      condition: { stage: prod, type: Healthy, equals: 'True' },
                    },
                  ],
              },
            ],
        }
      stage: prod
      conditions:
        [
          {
            stage: prod,
            type: Healthy,
            status: 'True',
            lastTransitionAt: 2026-01-12T09:00:00Z,
            expiresAt: 2026-01-12T10:05:00Z,
          },
        ]
    expect:
      {
        verdict: Eligible,
        requirements: { healthy: Met },
        nextChangeAt: 2026-01-12T10:05:00Z,
      }
  - name: a condition that has expired is unknown
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: healthy,
                      condition: { stage: prod, type: Healthy, equals: 'True' },
                    },
                    {
                      name: known,
                      expression: "conditions.prod.Healthy.status != 'Unknown'",
                    },
                  ],
              },
            ],
        }
      stage: prod
      conditions:
        [
          {
            stage: prod,
            type: Healthy,
            status: 'True',
            expiresAt: 2026-01-12T10:00:00Z,
          },
        ]
    expect:
      {
        verdict: Blocked,
        requirements: { known: Unmet, healthy: NotEvaluated },
      }
  - name: a condition that expires before the wait ends
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    { name: rest, wait: 1h },
                    {
                      name: healthy,
                      condition: { stage: prod, type: Healthy, equals: 'True' },
                    },
                  ],
              },
            ],
        }
      stage: prod
      freight: { createdAt: 2026-01-12T09:30:00Z }
      conditions:
        {
          prod:
            { Healthy: { status: 'True', expiresAt: 2026-01-12T10:10:00Z } },
        }
    expect:
      {
        verdict: Waiting,
        requirements: { rest: Waiting, healthy: NotEvaluated },
        nextChangeAt: 2026-01-12T10:30:00Z,
        eligibleAt: null,
      }
  - name: a lock that another promotion holds
    source: Azure DevOps, exclusive lock
    input:
      pipeline: { stages: [{ name: prod, gates: [{ lock: shared-database }] }] }
      stage: prod
      locks: [shared-database]
    expect:
      {
        verdict: Waiting,
        requirements: { lock-1: Waiting },
        nextChangeAt: null,
        eligibleAt: null,
      }
  - name: a free lock while another lock is held
    source: Azure DevOps, exclusive lock
    input:
      pipeline:
        {
          stages:
            [{ name: prod, gates: [{ name: db, lock: shared-database }] }],
        }
      stage: prod
      locks: [{ lock: another, since: 2026-01-10T11:00:00Z }]
    expect: { verdict: Eligible, requirements: { db: Met } }
  - name: a lock that the promotion of this freight holds itself
    input:
      pipeline:
        {
          stages:
            [{ name: prod, gates: [{ name: db, lock: shared-database }] }],
        }
      stage: prod
      freight: { id: aaa }
      locks: [{ lock: shared-database, stage: prod, freight: aaa }]
    expect: { verdict: Eligible, requirements: { db: Met } }
  - name: a lock is evaluated last
    input:
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    { name: db, lock: shared-database },
                    { name: release, approval: {} },
                  ],
              },
            ],
        }
      stage: prod
      locks: [shared-database]
    expect:
      { verdict: Waiting, requirements: { release: Waiting, db: NotEvaluated } }
  - name: an override that has expired
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          stages:
            [{ name: prod, gates: [{ name: 'no', expression: 'false' }] }],
        }
      stage: prod
      overrides:
        [
          {
            gate: 'no',
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T20:00:00Z,
          },
        ]
    expect:
      { verdict: Blocked, requirements: { 'no': Unmet }, nextChangeAt: null }
  - name: an override of a gate that has changed since
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates: [{ name: release, approval: { count: 2 } }],
              },
            ],
        }
      stage: prod
      overrides:
        [
          {
            gate: release,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
            was: { approval: { count: 1 } },
          },
        ]
    expect: { verdict: Waiting, requirements: { release: Waiting } }
  - name: an override of an approval
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates: [{ name: release, approval: { count: 2 } }],
              },
            ],
        }
      stage: prod
      approvals: [{ gate: release, by: 'user:default/dan', decision: reject }]
      overrides:
        [
          {
            gate: release,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect:
      {
        verdict: Eligible,
        requirements: { release: Overridden },
        nextChangeAt: 2026-01-12T21:00:00Z,
        eligibleAt: null,
      }
  - name: an override that expires before the window opens
    input:
      now: 2026-01-12T08:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: office,
                      window:
                        { allow: [{ schedule: '0 9 * * 1-5', duration: 8h }] },
                    },
                  ],
              },
            ],
        }
      stage: prod
      overrides:
        [
          {
            gate: office,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect:
      {
        verdict: Eligible,
        requirements: { office: Overridden },
        nextChangeAt: 2026-01-12T09:00:00Z,
      }
  - name: an override does not affect other blocking gates
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    { name: 'no', expression: 'false' },
                    { name: 'never', expression: '1 > 2' },
                    { name: release, approval: {} },
                  ],
              },
            ],
        }
      stage: prod
      overrides:
        [
          {
            gate: 'no',
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect:
      {
        verdict: Blocked,
        requirements: { 'no': Overridden, never: Unmet, release: Waiting },
        nextChangeAt: 2026-01-12T21:00:00Z,
      }
  - name: an override for other freight
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        {
          stages:
            [{ name: prod, gates: [{ name: 'no', expression: 'false' }] }],
        }
      stage: prod
      freight: { id: aaa }
      overrides:
        [
          {
            gate: 'no',
            freight: bbb,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect: { verdict: Blocked, requirements: { 'no': Unmet } }
  - name: a rejection cannot be overridden
    input:
      now: 2026-01-12T20:00:00Z
      pipeline: { stages: [{ name: prod }] }
      stage: prod
      freight: { status: { rejected: { reason: CVE } } }
      overrides:
        [
          {
            gate: rejected,
            by: 'user:default/ada',
            reason: incident,
            expiresAt: 2026-01-12T21:00:00Z,
          },
        ]
    expect:
      {
        verdict: Blocked,
        requirements: { rejected: Unmet, upstream: NotEvaluated },
      }
  - name: two windows that have to be open together
    input:
      now: 2026-01-10T12:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: mondays,
                      window:
                        { allow: [{ schedule: '0 9 * * 1', duration: 8h }] },
                    },
                    {
                      name: afternoons,
                      window:
                        { allow: [{ schedule: '0 14 * * *', duration: 2h }] },
                    },
                  ],
              },
            ],
        }
      stage: prod
    expect:
      {
        verdict: Waiting,
        requirements: { mondays: Waiting, afternoons: Waiting },
        nextChangeAt: 2026-01-10T14:00:00Z,
        eligibleAt: 2026-01-12T14:00:00Z,
      }
  - name: two windows that are never open together
    input:
      now: 2026-01-10T12:00:00Z
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: mondays,
                      window:
                        { allow: [{ schedule: '0 9 * * 1', duration: 8h }] },
                    },
                    {
                      name: tuesdays,
                      window:
                        { allow: [{ schedule: '0 9 * * 2', duration: 8h }] },
                    },
                  ],
              },
            ],
        }
      stage: prod
    expect:
      { verdict: Waiting, nextChangeAt: 2026-01-12T09:00:00Z, eligibleAt: null }
  - name: a dependency that is not in the catalog
    input:
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: needs,
                      dependency: { relation: dependsOn, stage: prod },
                    },
                  ],
              },
            ],
        }
      stage: prod
    expect: { verdict: Eligible, requirements: { needs: Met } }
  - name: a check without a result
    source: Argo Rollouts, web analysis
    input:
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    {
                      name: calendar,
                      check:
                        {
                          uses: http,
                          with: { url: 'https://change.example.com' },
                          expect: 'response.body.open',
                        },
                    },
                  ],
              },
            ],
        }
      stage: prod
    expect:
      {
        verdict: Waiting,
        requirements: { calendar: Waiting },
        nextChangeAt: null,
        eligibleAt: null,
      }
  - name: no upstream has failed
    source: Kargo, verification
    input:
      pipeline:
        {
          stages:
            [
              { name: dev },
              { name: prod, gates: [{ name: clean, noUpstreamFailure: true }] },
            ],
        }
      stage: prod
      freight: { status: { verifiedIn: { dev: {} } } }
    expect: { verdict: Eligible, requirements: { clean: Met } }
  - name: an expression that cannot be evaluated blocks
    source: kardinal-promoter, CEL gates fail closed
    input:
      pipeline:
        {
          stages:
            [
              {
                name: prod,
                gates:
                  [
                    { name: risk, expression: 'freight.metadata.risk < 3' },
                    { name: release, approval: {} },
                  ],
              },
            ],
        }
      stage: prod
    expect:
      { verdict: Blocked, requirements: { risk: Unmet, release: Waiting } }
