suite: candidate
cases:
  - name: never selects freight older than the current one
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        autoPromotion: true
        current:
          app: bbb
        freight:
          - origin: app
            sources:
              stages:
                - dev
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
          status:
            verifiedIn:
              dev: {}
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
    expect:
      promote: null
  - name: does not fall back to older freight after a failure
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: dev
        autoPromotion: true
        freight:
          - origin: app
            sources:
              direct: true
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
      promotions:
        - stage: dev
          freight: bbb
          phase: Errored
          finishedAt: 2026-01-10T11:30:00Z
    expect:
      promote: null
      reason: failed
  - name: the newest attempt counts, it succeeded
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: dev
        autoPromotion: true
        current:
          app: aaa
        freight:
          - origin: app
            sources:
              direct: true
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
      promotions:
        - stage: dev
          freight: bbb
          phase: Failed
          finishedAt: 2026-01-10T11:30:00Z
        - stage: dev
          freight: bbb
          phase: Succeeded
          finishedAt: 2026-01-10T11:40:00Z
    expect:
      promote: bbb
  - name: an expression picks an older one
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: dev
        autoPromotion: true
        freight:
          - origin: app
            sources:
              direct: true
        gates:
          - expression: freight.metadata.risk < 3
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
          metadata:
            risk: 1
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
          metadata:
            risk: 9
    expect:
      promote: aaa
  - name: older freight is not promoted when the current one is rejected
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: dev
        autoPromotion: true
        current:
          app: bbb
        freight:
          - origin: app
            sources:
              direct: true
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
          status:
            rejected:
              reason: CVE
    expect:
      promote: null
  - name: MatchUpstream takes what the upstream runs
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        autoPromotion: true
        freight:
          - origin: app
            sources:
              stages:
                - dev
              selection: MatchUpstream
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
          status:
            currentlyIn:
              dev:
                since: 2026-01-10T11:30:00Z
            verifiedIn:
              dev: {}
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
          status:
            verifiedIn:
              dev: {}
    expect:
      promote: aaa
  - name: MatchUpstream and the upstream has not verified what it runs
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        autoPromotion: true
        freight:
          - origin: app
            sources:
              stages:
                - dev
              selection: MatchUpstream
      freight:
        - id: aaa
          origin: app
          createdAt: 2026-01-10T10:00:00Z
          status:
            verifiedIn:
              dev: {}
        - id: bbb
          origin: app
          createdAt: 2026-01-10T11:00:00Z
          status:
            currentlyIn:
              dev:
                since: 2026-01-10T11:30:00Z
    expect:
      promote: null
      reason: none
