suite: decision
cases:
  - name: soak ends after the window
    input:
      now: 2026-01-12T16:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 9h
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Met
      nextChangeAt: 2026-01-12T17:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: soak ends as the window ends
    input:
      now: 2026-01-12T16:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 8h
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Met
      nextChangeAt: 2026-01-12T17:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: soak, wait and window
    input:
      now: 2026-01-12T16:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 1h
            gates:
              - name: calm
                wait: 30m
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T15:50:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T15:45:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Met
      nextChangeAt: 2026-01-12T16:45:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: a wait after a majority has soaked
    input:
      now: 2026-01-12T10:30:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: a
            freight:
              - origin: app
                sources:
                  direct: true
          - name: b
            freight:
              - origin: app
                sources:
                  direct: true
          - name: c
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - a
                    - b
                    - c
                  availabilityStrategy: Majority
                  requiredSoakTime: 2h
            gates:
              - name: calm
                wait: 15m
      stage: prod
      freight:
        origin: app
        status:
          currentlyIn:
            a:
              since: 2026-01-12T09:00:00Z
            b:
              since: 2026-01-12T09:30:00Z
            c:
              since: 2026-01-12T10:00:00Z
          verifiedIn:
            a:
              verifiedAt: 2026-01-12T09:01:00Z
            b:
              verifiedAt: 2026-01-12T09:31:00Z
            c:
              verifiedAt: 2026-01-12T10:01:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        calm: Waiting
      nextChangeAt: 2026-01-12T11:30:00Z
      eligibleAt: 2026-01-12T11:45:00Z
  - name: cleared after it was verified
    input:
      now: 2026-01-12T10:12:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: calm
                wait: 15m
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T10:00:00Z
          approvedFor:
            prod:
              at: 2026-01-12T10:10:00Z
    expect:
      verdict: Waiting
      requirements:
        calm: Waiting
      nextChangeAt: 2026-01-12T10:15:00Z
      eligibleAt: 2026-01-12T10:15:00Z
  - name: an approval expires before the soak ends
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 2h
            gates:
              - name: release
                approval:
                  expiresAfter: 1h
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-12T09:30:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        release: Met
      nextChangeAt: 2026-01-12T10:30:00Z
      eligibleAt: null
  - name: an approval expires as the soak ends
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 2h
            gates:
              - name: release
                approval:
                  expiresAfter: 1h30m
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-12T09:30:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        release: Met
      nextChangeAt: 2026-01-12T11:00:00Z
      eligibleAt: null
  - name: an approval outlives the soak
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 2h
            gates:
              - name: release
                approval:
                  expiresAfter: 2h
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-12T09:30:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        release: Met
      nextChangeAt: 2026-01-12T11:00:00Z
      eligibleAt: 2026-01-12T11:00:00Z
  - name: two of three, the first to expire changes nothing
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: release
                approval:
                  count: 2
                  expiresAfter: 1d
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-11T18:00:00Z
        - gate: release
          by: user:default/dan
          decision: approve
          at: 2026-01-11T20:00:00Z
        - gate: release
          by: user:default/cyd
          decision: approve
          at: 2026-01-12T09:00:00Z
    expect:
      verdict: Eligible
      requirements:
        release: Met
      nextChangeAt: 2026-01-12T20:00:00Z
  - name: an override of upstream has no effect
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
      overrides:
        - by: user:default/ada
          reason: incident
          gate: upstream
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Blocked
      requirements:
        upstream: Unmet
  - name: an override of the soak has no effect
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 2h
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T09:30:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T09:00:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: soak
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
      nextChangeAt: 2026-01-12T11:00:00Z
      eligibleAt: 2026-01-12T11:00:00Z
  - name: an override of a rejection has no effect
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
          rejected:
            reason: CVE
      overrides:
        - by: user:default/ada
          reason: incident
          gate: rejected
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Blocked
      requirements:
        rejected: Unmet
  - name: an override ends before the soak
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 2h
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T19:35:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T19:30:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: office
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Overridden
      nextChangeAt: 2026-01-12T21:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: an override ends as the soak does
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
                  requiredSoakTime: 90m
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T19:35:00Z
          currentlyIn:
            dev:
              since: 2026-01-12T19:30:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: office
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Overridden
      nextChangeAt: 2026-01-12T21:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: an override lasts until the other gate opens
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
              - name: night
                window:
                  deny:
                    - from: 2026-01-12T19:00:00Z
                      to: 2026-01-12T20:45:00Z
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: office
          expiresAt: 2026-01-12T21:00:00Z
    expect:
      verdict: Waiting
      requirements:
        office: Overridden
        night: Waiting
      nextChangeAt: 2026-01-12T20:45:00Z
      eligibleAt: 2026-01-12T20:45:00Z
  - name: an override of a freeze
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates: []
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      freezes:
        - name: christmas
          from: 2026-01-12T09:00:00Z
          to: 2026-01-12T12:00:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          freeze: christmas
          expiresAt: 2026-01-12T11:00:00Z
    expect:
      verdict: Eligible
      requirements:
        freeze/christmas: Overridden
      nextChangeAt: 2026-01-12T11:00:00Z
  - name: an override that outlives the freeze
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates: []
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      freezes:
        - name: christmas
          from: 2026-01-12T09:00:00Z
          to: 2026-01-12T12:00:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          freeze: christmas
          expiresAt: 2026-01-12T13:00:00Z
    expect:
      verdict: Eligible
      requirements:
        freeze/christmas: Overridden
      nextChangeAt: 2026-01-12T12:00:00Z
  - name: an override ends within the wait
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
              - name: calm
                wait: 15m
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T19:55:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: office
          expiresAt: 2026-01-12T20:05:00Z
    expect:
      verdict: Waiting
      requirements:
        office: Overridden
        calm: Waiting
      nextChangeAt: 2026-01-12T20:05:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: a changed gate is not overridden
    input:
      now: 2026-01-12T20:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      overrides:
        - by: user:default/ada
          reason: incident
          gate: office
          expiresAt: 2026-01-12T21:00:00Z
          was:
            window:
              allow:
                - schedule: 0 8 * * 1-5
                  duration: 8h
              timeZone: UTC
    expect:
      verdict: Waiting
      requirements:
        office: Waiting
      nextChangeAt: 2026-01-13T09:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: a condition holds after the window opens
    input:
      now: 2026-01-12T08:57:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: staging
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - staging
            gates:
              - name: healthy
                condition:
                  stage: staging
                  type: Healthy
                  equals: 'True'
                  for: 10m
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            staging:
              verifiedAt: 2026-01-12T07:30:00Z
      conditions:
        staging:
          Healthy:
            status: 'True'
            lastTransitionAt: 2026-01-12T08:55:00Z
    expect:
      verdict: Waiting
      requirements:
        healthy: NotEvaluated
        office: Waiting
      nextChangeAt: 2026-01-12T09:00:00Z
      eligibleAt: 2026-01-12T09:05:00Z
  - name: a condition holds as the window closes
    input:
      now: 2026-01-12T16:55:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: staging
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - staging
            gates:
              - name: healthy
                condition:
                  stage: staging
                  type: Healthy
                  equals: 'True'
                  for: 10m
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            staging:
              verifiedAt: 2026-01-12T07:30:00Z
      conditions:
        staging:
          Healthy:
            status: 'True'
            lastTransitionAt: 2026-01-12T16:50:00Z
    expect:
      verdict: Waiting
      requirements:
        healthy: Waiting
        office: Met
      nextChangeAt: 2026-01-12T17:00:00Z
      eligibleAt: 2026-01-13T09:00:00Z
  - name: soak, window, condition for, approval
    input:
      now: 2026-01-12T08:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: staging
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - staging
                  requiredSoakTime: 1h
            gates:
              - name: healthy
                condition:
                  stage: staging
                  type: Healthy
                  equals: 'True'
                  for: 1h30m
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
              - name: release
                approval:
                  count: 1
                  expiresAfter: 7d
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            staging:
              verifiedAt: 2026-01-12T07:40:00Z
          currentlyIn:
            staging:
              since: 2026-01-12T07:30:00Z
      conditions:
        staging:
          Healthy:
            status: 'True'
            lastTransitionAt: 2026-01-12T07:45:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-12T07:50:00Z
    expect:
      verdict: Waiting
      requirements:
        soak: Waiting
        office: Waiting
        healthy: NotEvaluated
        release: Met
      nextChangeAt: 2026-01-12T08:30:00Z
      eligibleAt: 2026-01-12T09:15:00Z
  - name: the approval ends before the condition has held
    input:
      now: 2026-01-12T08:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: staging
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - staging
            gates:
              - name: healthy
                condition:
                  stage: staging
                  type: Healthy
                  equals: 'True'
                  for: 1h30m
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
              - name: release
                approval:
                  expiresAfter: 1h
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            staging:
              verifiedAt: 2026-01-12T07:30:00Z
      conditions:
        staging:
          Healthy:
            status: 'True'
            lastTransitionAt: 2026-01-12T07:45:00Z
      approvals:
        - gate: release
          by: user:default/bob
          decision: approve
          at: 2026-01-12T08:00:00Z
    expect:
      verdict: Waiting
      requirements:
        office: Waiting
      nextChangeAt: 2026-01-12T09:00:00Z
      eligibleAt: null
  - name: users may approve while a condition is not met
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: staging
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - staging
            gates:
              - name: release
                approval:
                  count: 1
              - name: healthy
                condition:
                  stage: staging
                  type: Healthy
                  equals: 'True'
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            staging:
              verifiedAt: 2026-01-12T07:30:00Z
      conditions:
        staging:
          Healthy:
            status: 'False'
    expect:
      verdict: Blocked
      requirements:
        healthy: Unmet
        release: Waiting
      nextChangeAt: null
      eligibleAt: null
  - name: a check is evaluated before locks
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: db
                lock: shared-database
              - name: cab
                check:
                  uses: http
                  with:
                    url: https://change.example.com/api/open
                  expect: response.body.open == false
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
    expect:
      verdict: Waiting
      requirements:
        cab: Waiting
        db: NotEvaluated
  - name: a lock is taken, in sequence
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: db
                lock: shared-database
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
      locks:
        - lock: shared-database
          promotion: p1
          pipeline: other
    expect:
      verdict: Waiting
      requirements:
        db: Waiting
      nextChangeAt: null
      eligibleAt: null
  - name: a false expression blocks, and the window still reports its time
    input:
      now: 2026-01-12T08:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: rule
                expression: freight.metadata.risk < 3
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
        metadata:
          risk: 5
    expect:
      verdict: Blocked
      requirements:
        rule: Unmet
        office: Waiting
      nextChangeAt: 2026-01-12T09:00:00Z
      eligibleAt: null
  - name: an undefined variable
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: rule
                expression: nope.x == 1
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
    expect:
      verdict: Blocked
      requirements:
        rule: Unmet
      nextChangeAt: null
      eligibleAt: null
  - name: windows that never overlap
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: office
                window:
                  allow:
                    - schedule: 0 9 * * 1-5
                      duration: 8h
                  timeZone: UTC
              - name: night
                window:
                  allow:
                    - schedule: 0 20 * * *
                      duration: 2h
                  timeZone: UTC
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
    expect:
      verdict: Waiting
      requirements:
        office: Met
        night: Waiting
      nextChangeAt: 2026-01-12T17:00:00Z
      eligibleAt: null
  - name: leap Mondays
    input:
      now: 2026-01-12T10:00:00Z
      pipeline:
        origins:
          - name: app
        stages:
          - name: dev
            freight:
              - origin: app
                sources:
                  direct: true
          - name: prod
            freight:
              - origin: app
                sources:
                  stages:
                    - dev
            gates:
              - name: leap
                window:
                  allow:
                    - schedule: 0 0 29 2 *
                      duration: 24h
              - name: monday
                window:
                  allow:
                    - schedule: 0 0 * * 1
                      duration: 24h
      stage: prod
      freight:
        origin: app
        status:
          verifiedIn:
            dev:
              verifiedAt: 2026-01-12T07:30:00Z
    expect:
      verdict: Waiting
      requirements:
        leap: Waiting
        monday: Met
      nextChangeAt: 2026-01-13T00:00:00Z
      eligibleAt: 2044-02-29T00:00:00Z
