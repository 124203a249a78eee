suite: approvals
cases:
  - name: two are needed, one has approved
    source: GitLab, deployment approvals
    input:
      {
        approval: { count: 2 },
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/bob', decision: approve }],
      }
    expect: { status: Waiting, missing: 1 }
  - name: the same person counts once
    input:
      {
        approval: { count: 2 },
        requestedBy: 'user:default/ada',
        decisions:
          [
            { by: 'user:default/bob', decision: approve },
            { by: 'user:default/bob', decision: approve },
          ],
      }
    expect: { status: Waiting, missing: 1 }
  - name: a person does not approve their own request
    source: GitHub, prevent self-review
    input:
      {
        approval: { count: 1, preventSelfApproval: true },
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/ada', decision: approve }],
      }
    expect: { status: Waiting, missing: 1 }
  - name: one rejection is enough to block
    source: Kargo, wait-for-approval
    input:
      {
        approval: { count: 2 },
        requestedBy: 'user:default/ada',
        decisions:
          [
            { by: 'user:default/bob', decision: approve },
            { by: 'user:default/cyd', decision: approve },
            { by: 'user:default/dan', decision: reject },
          ],
      }
    expect: { status: Unmet }
  - name: enough distinct approvers
    source: GitLab, deployment approvals
    input:
      {
        approval: { count: 2 },
        decisions: [{ by: 'user:default/bob' }, { by: 'user:default/cyd' }],
      }
    expect: { status: Met, missing: 0 }
  - name: without decisions, one approval is missing
    input: { approval: {} }
    expect: { status: Waiting, missing: 1 }
  - name: self-approval is not checked without a requester
    input: { approval: {}, decisions: [{ by: 'user:default/ada' }] }
    expect: { status: Met, missing: 0 }
  - name: the requester may approve if the gate allows it
    source: GitHub, prevent self-review
    input:
      {
        approval: { preventSelfApproval: false },
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/ada', decision: approve }],
      }
    expect: { status: Met }
  - name: the requester may reject
    input:
      {
        approval: {},
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/ada', decision: reject }],
      }
    expect: { status: Unmet }
  - name: a rejection changed to an approval no longer blocks
    input:
      approval: {}
      decisions:
        - { by: 'user:default/bob', decision: reject, at: 2026-01-10T10:00:00Z }
        - {
            by: 'user:default/bob',
            decision: approve,
            at: 2026-01-10T11:00:00Z,
          }
    expect: { status: Met }
  - name: the latest decision counts, in whatever order they are listed
    input:
      approval: {}
      decisions:
        - {
            by: 'user:default/bob',
            decision: approve,
            at: 2026-01-10T11:00:00Z,
          }
        - { by: 'user:default/bob', decision: reject, at: 2026-01-10T10:00:00Z }
    expect: { status: Met }
  - name: an approval that became a rejection blocks
    input:
      {
        approval: {},
        decisions:
          [
            { by: 'user:default/bob', decision: approve },
            { by: 'user:default/bob', decision: reject },
          ],
      }
    expect: { status: Unmet, missing: 1 }
  - name: a withdrawn approval does not count
    input:
      {
        approval: {},
        decisions:
          [
            { by: 'user:default/bob', decision: approve },
            { by: 'user:default/bob', decision: withdrawn },
          ],
      }
    expect: { status: Waiting, missing: 1 }
  - name: a withdrawn rejection does not block
    input:
      {
        approval: {},
        decisions:
          [
            { by: 'user:default/bob', decision: reject },
            { by: 'user:default/cyd', decision: approve },
            { by: 'user:default/bob', decision: withdraw },
          ],
      }
    expect: { status: Met }
  - name: a member of a group that the gate names
    source: Azure DevOps, approvers of an environment
    input:
      approval: { from: ['group:default/release'] }
      members: { 'group:default/release': ['user:default/bob'] }
      decisions: [{ by: 'user:default/bob' }]
    expect: { status: Met }
  - name: a member of a group within the group
    input:
      approval: { from: ['group:default/release'] }
      members:
        {
          'group:default/release': ['group:default/leads'],
          'group:default/leads': ['group:default/chiefs'],
          'group:default/chiefs': ['user:default/bob'],
        }
      decisions: [{ by: 'user:default/bob' }]
    expect: { status: Met }
  - name: groups that are members of each other
    input:
      approval: { from: ['group:default/a'] }
      members:
        {
          'group:default/a': ['group:default/b'],
          'group:default/b': ['group:default/a', 'user:default/bob'],
        }
      decisions: [{ by: 'user:default/bob' }]
    expect: { status: Met }
  - name: an outsider can neither approve nor reject
    input:
      approval: { from: ['group:default/release'] }
      members: { 'group:default/release': ['user:default/bob'] }
      decisions:
        [
          { by: 'user:default/eve', decision: approve },
          { by: 'user:default/fay', decision: reject },
        ]
    expect: { status: Waiting, missing: 1 }
  - name: a member of two groups counts once
    input:
      approval: { count: 2, from: ['group:default/a', 'group:default/b'] }
      members:
        {
          'group:default/a': ['user:default/bob'],
          'group:default/b': ['user:default/bob', 'user:default/cyd'],
        }
      decisions: [{ by: 'user:default/bob' }]
    expect: { status: Waiting, missing: 1 }
  - name: the owner is a group
    input:
      approval: { from: [owner] }
      owner: group:default/team
      members: { 'group:default/team': ['user:default/tom'] }
      decisions: [{ by: 'user:default/tom' }]
    expect: { status: Met }
  - name: the owner is a person
    input:
      {
        approval: { from: [owner] },
        owner: 'user:default/tom',
        decisions: [{ by: 'user:default/tom' }],
      }
    expect: { status: Met }
  - name: a non-owner cannot approve for the owner
    input:
      {
        approval: { from: [owner] },
        owner: 'user:default/tom',
        decisions: [{ by: 'user:default/bob' }],
      }
    expect: { status: Waiting, missing: 1 }
  - name: an owner who requests needs another approver
    input:
      approval: { from: [owner, 'group:default/release'] }
      owner: user:default/tom
      members: { 'group:default/release': ['user:default/bob'] }
      requestedBy: user:default/tom
      decisions: [{ by: 'user:default/tom' }]
    expect: { status: Waiting, missing: 1 }
  - name: an unknown group has no approvers
    input:
      {
        approval: { from: ['group:default/gone'] },
        decisions: [{ by: 'user:default/bob' }],
      }
    expect: { status: Unmet, missing: 1 }
  - name: an empty group has no approvers
    input:
      {
        approval: { from: ['group:default/empty'] },
        members: { 'group:default/empty': [] },
      }
    expect: { status: Unmet }
  - name: an approval at its maximum age has expired
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 2h }
      decisions: [{ by: 'user:default/bob', at: 2026-01-10T10:00:00Z }]
    expect: { status: Waiting, missing: 1 }
  - name: an approval that is a moment younger counts
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: PT2H }
      decisions: [{ by: 'user:default/bob', at: 2026-01-10T10:00:01Z }]
    expect: { status: Met }
  - name: rejections do not expire
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 1h }
      decisions:
        [{ by: 'user:default/bob', decision: reject, at: 2026-01-01T00:00:00Z }]
    expect: { status: Unmet }
  - name: a renewed approval resets its age
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 1h }
      decisions:
        - { by: 'user:default/bob', at: 2026-01-10T08:00:00Z }
        - { by: 'user:default/bob', at: 2026-01-10T11:30:00Z }
    expect: { status: Met }
  - name: refs are case-insensitive
    source: Backstage, entity references
    input:
      approval: { from: ['Group:default/Release'] }
      members: { 'group:default/release': ['User:default/Bob'] }
      decisions: [{ by: 'user:default/BOB' }]
    expect: { status: Met }
