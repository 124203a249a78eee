suite: approvals
cases:
  - name: nested groups are resolved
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
  - name: mutually nested groups terminate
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
  - name: a user who approves and then rejects blocks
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
  - name: the latest decision is chosen by time, not by list order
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
  - name: self-approval counts where it is allowed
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
  - name: an approval at exactly the maximum age has expired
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
