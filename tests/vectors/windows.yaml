suite: windows
cases:
  - name: the start of an allow window is inside
    source: GitOps Promoter, scheduled gates
    input:
      {
        now: 2026-01-12T09:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 9 * * 1-5',
              duration: 8h,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-01-12T17:00:00Z }
  - name: the end of an allow window is outside
    source: GitOps Promoter, scheduled gates
    input:
      {
        now: 2026-01-12T17:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 9 * * 1-5',
              duration: 8h,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-01-13T09:00:00Z }
  - name: deny takes precedence over allow
    source: GitOps Promoter, scheduled gates
    input:
      {
        now: 2026-01-12T12:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 9 * * 1-5',
              duration: 8h,
              timeZone: UTC,
            },
            {
              kind: deny,
              from: 2026-01-12T00:00:00Z,
              to: 2026-01-13T00:00:00Z,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-01-13T09:00:00Z }
  - name: with deny windows only, it is open otherwise
    source: GitOps Promoter, scheduled gates
    input:
      {
        now: 2026-01-14T12:00:00Z,
        windows:
          [
            {
              kind: deny,
              schedule: '0 16 * * 5',
              duration: 64h,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-01-16T16:00:00Z }
  - name: a start in a daylight saving gap moves to the end of the gap
    input:
      {
        now: 2026-03-29T00:59:59Z,
        windows:
          [
            {
              kind: allow,
              schedule: '30 2 * * *',
              duration: 1h,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-03-29T01:00:00Z }
  - name: the duration of a start in a gap counts from the end of the gap
    input:
      {
        now: 2026-03-29T01:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '30 2 * * *',
              duration: 1h,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-03-29T02:00:00Z }
  - name: a repeated hour fires the first time
    input:
      {
        now: 2026-10-25T00:30:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '30 2 * * *',
              duration: 15m,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-10-25T00:45:00Z }
  - name: a repeated hour does not fire the second time
    input:
      {
        now: 2026-10-25T01:30:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '30 2 * * *',
              duration: 15m,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-10-26T01:30:00Z }
  - name: duration is elapsed time across a daylight saving change
    input:
      {
        now: 2026-03-28T23:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 0 * * 0',
              duration: PT8H,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-03-29T07:00:00Z }
  - name: office hours follow the clock of the zone, in summer
    input:
      {
        now: 2026-07-01T06:59:59Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 9 * * MON-FRI',
              duration: 8h,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-07-01T07:00:00Z }
  - name: a day of 25 hours is not covered by 24
    input:
      {
        now: 2026-10-24T12:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 0 * * *',
              duration: 24h,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-10-25T22:00:00Z }
  - name: the clock of Lord Howe Island is put forward by half an hour
    source: IANA time zone database
    input:
      {
        now: 2026-10-03T15:00:00Z,
        windows:
          [
            {
              kind: deny,
              schedule: '15 2 * * *',
              duration: 10m,
              timeZone: Australia/Lord_Howe,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-10-03T15:30:00Z }
  - name: a start on the day that Samoa skipped fires when that day ends
    source: IANA time zone database
    input:
      {
        now: 2011-12-30T09:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 12 30 12 *',
              duration: 2h,
              timeZone: Pacific/Apia,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2011-12-30T10:00:00Z }
  - name: adjacent windows merge
    input:
      {
        now: 2026-01-12T10:00:00Z,
        windows:
          [
            { kind: allow, schedule: '0 9 * * *', duration: 3h, timeZone: UTC },
            {
              kind: allow,
              schedule: '0 12 * * *',
              duration: 5h,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-01-12T17:00:00Z }
  - name: an hourly window of one hour never closes
    input:
      {
        now: 2026-01-12T10:20:00Z,
        windows: [{ kind: allow, schedule: '0 * * * *', duration: 1h }],
      }
    expect: { open: true, nextChangeAt: null }
  - name: a duration in days crosses the end of the month
    input:
      {
        now: 2026-02-01T12:00:00Z,
        windows: [{ kind: deny, schedule: '0 18 30 * *', duration: 5d }],
      }
    expect: { open: false, nextChangeAt: 2026-02-04T18:00:00Z }
  - name: a start while the window is open extends it
    input:
      {
        now: 2026-01-12T09:00:00Z,
        windows: [{ kind: allow, schedule: '0 9,10 * * 1', duration: 90m }],
      }
    expect: { open: true, nextChangeAt: 2026-01-12T11:30:00Z }
  - name: one of several allow windows is enough
    input:
      {
        now: 2026-01-17T10:00:00Z,
        windows:
          [
            { kind: allow, schedule: '0 9 * * 1-5', duration: 8h },
            { kind: allow, schedule: '0 10 * * 6', duration: 2h },
          ],
      }
    expect: { open: true, nextChangeAt: 2026-01-17T12:00:00Z }
  - name: the beginning of an absolute window is inside
    input:
      {
        now: 2026-01-12T00:00:00Z,
        windows:
          [
            {
              kind: deny,
              from: 2026-01-12T00:00:00Z,
              to: 2026-01-13T00:00:00Z,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-01-13T00:00:00Z }
  - name: the end of an absolute window is outside, and nothing follows
    input:
      {
        now: 2026-01-13T00:00:00Z,
        windows:
          [
            {
              kind: deny,
              from: 2026-01-12T00:00:00Z,
              to: 2026-01-13T00:00:00Z,
            },
          ],
      }
    expect: { open: true, nextChangeAt: null }
  - name: a deny window without an end never opens
    input:
      {
        now: 2026-01-13T00:00:00Z,
        windows: [{ kind: deny, from: 2026-01-12T00:00:00Z }],
      }
    expect: { open: false, nextChangeAt: null }
  - name: an allow window without a start has always been open
    input:
      {
        now: 1999-01-01T00:00:00Z,
        windows: [{ kind: allow, to: 2026-01-12T00:00:00Z }],
      }
    expect: { open: true, nextChangeAt: 2026-01-12T00:00:00Z }
  - name: an impossible date never matches
    source: crontab(5)
    input:
      {
        now: 2026-01-12T12:00:00Z,
        windows: [{ kind: allow, schedule: '0 0 30 2 *', duration: 1d }],
      }
    expect: { open: false, nextChangeAt: null }
  - name: the 29th of February comes every fourth year
    source: crontab(5)
    input:
      {
        now: 2026-01-12T12:00:00Z,
        windows: [{ kind: allow, schedule: '0 0 29 2 *', duration: 1d }],
      }
    expect: { open: false, nextChangeAt: 2028-02-29T00:00:00Z }
  - name: day of the month or day of the week, where both are given
    source: crontab(5)
    input:
      {
        now: 2026-01-12T12:00:00Z,
        windows: [{ kind: allow, schedule: '0 0 15 * FRI', duration: 1d }],
      }
    expect: { open: false, nextChangeAt: 2026-01-15T00:00:00Z }
  - name: a deny window that covers every allow window never opens
    input:
      {
        now: 2026-01-12T12:00:00Z,
        windows:
          [
            { kind: allow, schedule: '0 9 * * *', duration: 1h },
            { kind: deny, schedule: '0 8 * * *', duration: 10h },
          ],
      }
    expect: { open: false, nextChangeAt: null }
  - name: nothing changes where one deny window follows another
    input:
      {
        now: 2026-01-12T10:00:00Z,
        windows:
          [
            { kind: deny, schedule: '0 8 * * *', duration: 6h },
            { kind: deny, schedule: '0 13 * * *', duration: 6h },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-01-12T19:00:00Z }
  - name: windows of several zones
    input:
      {
        now: 2026-01-12T17:00:00Z,
        windows:
          [
            {
              kind: allow,
              schedule: '0 9 * * 1-5',
              duration: 8h,
              timeZone: America/New_York,
            },
            {
              kind: deny,
              schedule: '0 18 * * *',
              duration: 12h,
              timeZone: Europe/Berlin,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-01-13T14:00:00Z }
  - name: without any window it is open
    input: { now: 2026-01-12T17:00:00Z, windows: [] }
    expect: { open: true, nextChangeAt: null }
  - name: deny windows that alternate every minute never open
    source: a window is the union of its occurrences
    input:
      {
        now: 2026-01-12T09:00:00Z,
        windows:
          [
            {
              kind: deny,
              schedule: '*/2 * * * *',
              duration: 1m,
              timeZone: UTC,
            },
            {
              kind: deny,
              schedule: '1-59/2 * * * *',
              duration: 1m,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: false, nextChangeAt: null }
  - name: deny windows that alternate every minute open when one pauses for a month
    source: a window is the union of its occurrences
    input:
      {
        now: 2026-01-12T09:00:00Z,
        windows:
          [
            {
              kind: deny,
              schedule: '*/2 * * * *',
              duration: 1m,
              timeZone: UTC,
            },
            {
              kind: deny,
              schedule: '1-59/2 * * 1-4,6-12 *',
              duration: 1m,
              timeZone: UTC,
            },
          ],
      }
    expect: { open: false, nextChangeAt: 2026-05-01T00:01:00Z }
