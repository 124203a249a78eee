# The demo's users and groups. `demo.users` in app-config.yaml lists the users on the sign-in page.
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: visitors
  description: Users with read-only access.
spec:
  type: team
  profile:
    displayName: Visitors
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: engineering
  description: All engineering teams.
spec:
  type: department
  profile:
    displayName: Engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: team-payments
  description: Owns the payment and billing services.
spec:
  type: team
  profile:
    displayName: Team Payments
  parent: engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: team-web
  description: Owns the storefront and its services.
spec:
  type: team
  profile:
    displayName: Team Web
  parent: engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: release-managers
  description: Approves and promotes production releases.
spec:
  type: team
  profile:
    displayName: Release Managers
  parent: engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: sre
  description: Operates production and responds to incidents.
spec:
  type: team
  profile:
    displayName: Site Reliability
  parent: engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: Group
metadata:
  name: platform-team
  description: Maintains Backstage and the pipeline templates.
spec:
  type: team
  profile:
    displayName: Platform Team
  parent: engineering
  children: []
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: guest
spec:
  profile:
    displayName: Gil Guest
    email: guest@example.com
  memberOf: [visitors]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: ada
spec:
  profile:
    displayName: Ada Owner
    email: ada@example.com
  memberOf: [team-payments]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: ben
spec:
  profile:
    displayName: Ben Builder
    email: ben@example.com
  memberOf: [team-payments]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: wanda
spec:
  profile:
    displayName: Wanda Web
    email: wanda@example.com
  memberOf: [team-web]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: rita
spec:
  profile:
    displayName: Rita Release
    email: rita@example.com
  memberOf: [release-managers]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: rolf
spec:
  profile:
    displayName: Rolf Release
    email: rolf@example.com
  memberOf: [release-managers]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: sam
spec:
  profile:
    displayName: Sam SRE
    email: sam@example.com
  memberOf: [sre]
---
apiVersion: backstage.io/v1alpha1
kind: User
metadata:
  name: pia
spec:
  profile:
    displayName: Pia Platform
    email: pia@example.com
  memberOf: [platform-team]
