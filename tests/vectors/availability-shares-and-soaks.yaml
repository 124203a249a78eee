suite: availability
cases:
  - name: percentage 34 of three needs two
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
                - c
              availabilityStrategy:
                percentage: 34
      freight:
        origin: app
        status:
          verifiedIn:
            a: {}
    expect:
      available: false
      reasons:
        - upstream
  - name: percentage 33 of three needs one
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
                - c
              availabilityStrategy:
                percentage: 33
      freight:
        origin: app
        status:
          verifiedIn:
            a: {}
    expect:
      available: true
      reasons: []
  - name: percentage 33.4 of three needs two
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
                - c
              availabilityStrategy:
                percentage: 33.4
      freight:
        origin: app
        status:
          verifiedIn:
            a: {}
    expect:
      available: false
      reasons:
        - upstream
  - name: majority of two needs two
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
              availabilityStrategy: Majority
      freight:
        origin: app
        status:
          verifiedIn:
            a: {}
    expect:
      available: false
      reasons:
        - upstream
  - name: an unlisted stage does not soak
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
              requiredSoakTime: 1h
      freight:
        origin: app
        status:
          verifiedIn:
            a: {}
            z:
              longestSoak: 9h
          currentlyIn:
            z:
              since: 2026-01-01T00:00:00Z
    expect:
      available: false
      reasons:
        - soak
      availableAt: null
  - name: separate stays are not summed
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
              requiredSoakTime: 1h
      freight:
        origin: app
        status:
          currentlyIn:
            a:
              since: 2026-01-10T11:30:00Z
          verifiedIn:
            a:
              verifiedAt: 2026-01-10T11:30:00Z
              longestSoak: 45m
    expect:
      available: false
      reasons:
        - soak
      availableAt: 2026-01-10T12:30:00Z
  - name: time in a stage that has not verified the freight does not count
    input:
      now: 2026-01-10T12:00:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
              requiredSoakTime: 1h
      freight:
        origin: app
        status:
          currentlyIn:
            a:
              since: 2026-01-10T00:00:00Z
          verifiedIn:
            b:
              verifiedAt: 2026-01-10T11:30:00Z
    expect:
      available: false
      reasons:
        - soak
      availableAt: null
  - name: the second of three to soak makes a majority
    input:
      now: 2026-01-10T10:30:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
                - c
              requiredSoakTime: 2h
              availabilityStrategy: Majority
      freight:
        origin: app
        status:
          currentlyIn:
            a:
              since: 2026-01-10T09:00:00Z
            b:
              since: 2026-01-10T09:30:00Z
            c:
              since: 2026-01-10T10:00:00Z
          verifiedIn:
            a: {}
            b: {}
            c: {}
    expect:
      available: false
      reasons:
        - soak
      availableAt: 2026-01-10T11:30:00Z
  - name: All is never met if the freight left one upstream too early
    input:
      now: 2026-01-10T10:30:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
              requiredSoakTime: 2h
              availabilityStrategy: All
      freight:
        origin: app
        status:
          currentlyIn:
            b:
              since: 2026-01-10T09:30:00Z
          verifiedIn:
            a:
              longestSoak: 1h59m
            b: {}
    expect:
      available: false
      reasons:
        - soak
      availableAt: null
  - name: quorum, one soaked before, one soaks now
    input:
      now: 2026-01-10T10:30:00Z
      stage:
        name: prod
        freight:
          - origin: app
            sources:
              stages:
                - a
                - b
                - c
              requiredSoakTime: 2h
              availabilityStrategy:
                quorum: 2
      freight:
        origin: app
        status:
          currentlyIn:
            b:
              since: 2026-01-10T09:30:00Z
          verifiedIn:
            a:
              longestSoak: 3h
            b: {}
    expect:
      available: false
      reasons:
        - soak
      availableAt: 2026-01-10T11:30:00Z
  - name: rejected for another stage
    input:
      now: 2026-01-10T10:30:00Z
      stage:
        name: dev
        freight:
          - origin: app
            sources:
              direct: true
      freight:
        origin: app
        status:
          rejected:
            stage: prod
            reason: bad
    expect:
      available: true
  - name: the origin is checked before rejections
    input:
      now: 2026-01-10T10:30:00Z
      stage:
        name: dev
        freight:
          - origin: app
            sources:
              direct: true
      freight:
        origin: other
        status:
          rejected:
            reason: bad
    expect:
      available: false
      reasons:
        - origin
