suite: approvals
cases:
  - name: nested groups are resolved
    source: domain.md, Gates
    input:
      approval:
        count: 2
        from:
          - group:default/release
      requestedBy: user:default/ada
      members:
        group:default/release:
          - group:default/eu
          - user:default/bob
        group:default/eu:
          - group:default/berlin
        group:default/berlin:
          - user:default/cyd
      decisions:
        - by: user:default/bob
          decision: approve
        - by: user:default/cyd
          decision: approve
    expect:
      status: Met
      missing: 0
  - name: groups that contain each other end
    source: domain.md, Gates
    input:
      approval:
        count: 2
        from:
          - group:default/a
      members:
        group:default/a:
          - group:default/b
        group:default/b:
          - group:default/a
          - user:default/bob
      decisions:
        - by: user:default/bob
          decision: approve
    expect:
      status: Waiting
      missing: 1
  - name: a person in two of the groups counts once
    source: domain.md, Gates
    input:
      approval:
        count: 2
        from:
          - group:default/a
          - group:default/b
          - user:default/bob
      members:
        group:default/a:
          - user:default/bob
        group:default/b:
          - user:default/bob
      decisions:
        - by: user:default/bob
          decision: approve
    expect:
      status: Waiting
      missing: 1
  - name: owner is a list
    source: domain.md, Gates
    input:
      approval:
        count: 2
        from:
          - owner
      owner:
        - group:default/team
        - user:default/eve
      members:
        group:default/team:
          - user:default/bob
      decisions:
        - by: user:default/eve
          decision: approve
        - by: user:default/bob
          decision: approve
    expect:
      status: Met
      missing: 0
  - name: an outsider's approval does not count
    source: domain.md, Gates
    input:
      approval:
        from:
          - user:default/bob
      decisions:
        - by: user:default/mal
          decision: approve
    expect:
      status: Waiting
      missing: 1
  - name: an outsider's rejection does not block
    source: domain.md, Gates
    input:
      approval:
        from:
          - user:default/bob
      decisions:
        - by: user:default/bob
          decision: approve
        - by: user:default/mal
          decision: reject
    expect:
      status: Met
      missing: 0
  - name: who approved and then rejects blocks
    source: domain.md, Gates
    input:
      approval: {}
      decisions:
        - by: user:default/bob
          decision: approve
          at: 2026-01-10T10:00:00Z
        - by: user:default/bob
          decision: reject
          at: 2026-01-10T11:00:00Z
      now: 2026-01-10T12:00:00Z
    expect:
      status: Unmet
  - name: latest is by time and not by order
    source: domain.md, Gates
    input:
      approval: {}
      decisions:
        - by: user:default/bob
          decision: approve
          at: 2026-01-10T11:00:00Z
        - by: user:default/bob
          decision: reject
          at: 2026-01-10T10:00:00Z
      now: 2026-01-10T12:00:00Z
    expect:
      status: Met
      missing: 0
  - name: one may approve oneself where it is allowed
    source: domain.md, Gates
    input:
      approval:
        preventSelfApproval: false
      requestedBy: user:default/ada
      decisions:
        - by: user:default/ada
          decision: approve
    expect:
      status: Met
      missing: 0
  - name: an approval of exactly the age is not younger
    source: domain.md, Gates
    input:
      approval:
        expiresAfter: 7d
      now: 2026-01-10T12:00:00Z
      decisions:
        - by: user:default/bob
          decision: approve
          at: 2026-01-03T12:00:00Z
    expect:
      status: Waiting
      missing: 1
  - name: an approval a second younger counts
    source: domain.md, Gates
    input:
      approval:
        expiresAfter: P7D
      now: 2026-01-10T12:00:00Z
      decisions:
        - by: user:default/bob
          decision: approve
          at: 2026-01-03T12:00:01Z
    expect:
      status: Met
      missing: 0
  - name: a rejection does not expire
    source: domain.md, Gates (approvals are younger than expiresAfter)
    input:
      approval:
        expiresAfter: 7d
      now: 2026-01-30T12:00:00Z
      decisions:
        - by: user:default/bob
          decision: approve
          at: 2026-01-30T11:00:00Z
        - by: user:default/cyd
          decision: reject
          at: 2026-01-03T12:00:00Z
    expect:
      status: Unmet
  - name: a rejection that was withdrawn stays withdrawn when the approval expires
    source: domain.md, Gates
    input:
      approval:
        expiresAfter: 1d
      now: 2026-01-30T12:00:00Z
      decisions:
        - by: user:default/bob
          decision: reject
          at: 2026-01-03T12:00:00Z
        - by: user:default/bob
          decision: approve
          at: 2026-01-04T12:00:00Z
    expect:
      status: Waiting
      missing: 1
