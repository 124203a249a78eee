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
    source: domain.md, approvals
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
  - name: as many different people as are asked for
    source: GitLab, deployment approvals
    input:
      {
        approval: { count: 2 },
        decisions: [{ by: 'user:default/bob' }, { by: 'user:default/cyd' }],
      }
    expect: { status: Met, missing: 0 }
  - name: without anything said one person is missing
    source: domain.md, gates
    input: { approval: {} }
    expect: { status: Waiting, missing: 1 }
  - name: no requester, nobody to be prevented
    source: domain.md, gates
    input: { approval: {}, decisions: [{ by: 'user:default/ada' }] }
    expect: { status: Met, missing: 0 }
  - name: who asks may approve where the gate lets them
    source: GitHub, prevent self-review
    input:
      {
        approval: { preventSelfApproval: false },
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/ada', decision: approve }],
      }
    expect: { status: Met }
  - name: who asks may well reject
    source: domain.md, gates
    input:
      {
        approval: {},
        requestedBy: 'user:default/ada',
        decisions: [{ by: 'user:default/ada', decision: reject }],
      }
    expect: { status: Unmet }
  - name: a rejection that became an approval does not block any more
    source: domain.md, approvals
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
    source: domain.md, approvals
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
    source: domain.md, approvals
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
  - name: an approval that was withdrawn is none
    source: domain.md, approvals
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
  - name: a rejection that was withdrawn blocks nothing
    source: domain.md, approvals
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
    source: domain.md, gates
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
    source: domain.md, gates
    input:
      approval: { from: ['group:default/a'] }
      members:
        {
          'group:default/a': ['group:default/b'],
          'group:default/b': ['group:default/a', 'user:default/bob'],
        }
      decisions: [{ by: 'user:default/bob' }]
    expect: { status: Met }
  - name: an outsider counts neither way
    source: domain.md, gates
    input:
      approval: { from: ['group:default/release'] }
      members: { 'group:default/release': ['user:default/bob'] }
      decisions:
        [
          { by: 'user:default/eve', decision: approve },
          { by: 'user:default/fay', decision: reject },
        ]
    expect: { status: Waiting, missing: 1 }
  - name: one person in two of the groups is one person
    source: domain.md, gates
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
    source: domain.md, gates
    input:
      approval: { from: [owner] }
      owner: group:default/team
      members: { 'group:default/team': ['user:default/tom'] }
      decisions: [{ by: 'user:default/tom' }]
    expect: { status: Met }
  - name: the owner is a person
    source: domain.md, gates
    input:
      {
        approval: { from: [owner] },
        owner: 'user:default/tom',
        decisions: [{ by: 'user:default/tom' }],
      }
    expect: { status: Met }
  - name: who does not own it does not approve for the owner
    source: domain.md, gates
    input:
      {
        approval: { from: [owner] },
        owner: 'user:default/tom',
        decisions: [{ by: 'user:default/bob' }],
      }
    expect: { status: Waiting, missing: 1 }
  - name: the owner who asks needs somebody else
    source: domain.md, gates
    input:
      approval: { from: [owner, 'group:default/release'] }
      owner: user:default/tom
      members: { 'group:default/release': ['user:default/bob'] }
      requestedBy: user:default/tom
      decisions: [{ by: 'user:default/tom' }]
    expect: { status: Waiting, missing: 1 }
  - name: a group that does not exist is nobody
    source: domain.md, gates
    input:
      {
        approval: { from: ['group:default/gone'] },
        decisions: [{ by: 'user:default/bob' }],
      }
    expect: { status: Unmet, missing: 1 }
  - name: an empty group is nobody
    source: domain.md, gates
    input:
      {
        approval: { from: ['group:default/empty'] },
        members: { 'group:default/empty': [] },
      }
    expect: { status: Unmet }
  - name: an approval that is as old as it may be has expired
    source: domain.md, gates
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 2h }
      decisions: [{ by: 'user:default/bob', at: 2026-01-10T10:00:00Z }]
    expect: { status: Waiting, missing: 1 }
  - name: an approval that is a moment younger counts
    source: domain.md, gates
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: PT2H }
      decisions: [{ by: 'user:default/bob', at: 2026-01-10T10:00:01Z }]
    expect: { status: Met }
  - name: rejections do not expire
    source: domain.md, gates
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 1h }
      decisions:
        [{ by: 'user:default/bob', decision: reject, at: 2026-01-01T00:00:00Z }]
    expect: { status: Unmet }
  - name: an approval that was given again is young again
    source: domain.md, gates
    input:
      now: 2026-01-10T12:00:00Z
      approval: { expiresAfter: 1h }
      decisions:
        - { by: 'user:default/bob', at: 2026-01-10T08:00:00Z }
        - { by: 'user:default/bob', at: 2026-01-10T11:30:00Z }
    expect: { status: Met }
  - name: references are the same in upper and lower case
    source: Backstage, entity references
    input:
      approval: { from: ['Group:default/Release'] }
      members: { 'group:default/release': ['User:default/Bob'] }
      decisions: [{ by: 'user:default/BOB' }]
    expect: { status: Met }
