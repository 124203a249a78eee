# The demo's additions to app-config.yaml: components, grants, event senders,
# environments, policies and templates.
backend:
  reading:
    allow:
      - host: localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}
        paths: [/raw/]

# The simulated GitHub is the git server, addressed as 127.0.0.1. As `localhost`,
# the integration would also claim the catalog's raw files and component links.
integrations:
  github:
    - host: 127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}
      apiBaseUrl: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/api/v3

catalog:
  # Short, so that components appear soon if the git server starts late.
  processingInterval: { seconds: 15 }
  locations:
    - type: file
      target: ../../demo/catalog/org.yaml
    - type: file
      target: ../../demo/catalog/systems.yaml
    - type: file
      target: ../../demo/catalog/handbook.yaml
    - type: file
      target: ../../demo/catalog/fleet.yaml
    - type: file
      target: ../../demo/catalog/annotated.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/podinfo/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/checkout/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/search/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/ledger/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/billing/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/newsletter/main/catalog-info.yaml
    - type: url
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/orders/main/catalog-info.yaml

kubernetes:
  # Each new proxy logs a line, and leaves a listener behind.
  proxy: { middlewareCache: { ttl: { milliseconds: 86400000 } } }
  serviceLocatorMethod: { type: multiTenant }
  clusterLocatorMethods:
    - type: config
      clusters:
        - name: main
          url: http://localhost:${PROMOTIONS_DEMO_CLUSTER_PORT:-7009}
          authProvider: serviceAccount
          # The simulated cluster accepts any token.
          serviceAccountToken: not-a-real-token

demo:
  clusterUrl: http://localhost:${PROMOTIONS_DEMO_CLUSTER_PORT:-7009}

promotions:
  workingDirectory: ${PROMOTIONS_DATA:-../../.demo}/work
  documents:
    refreshInterval: { seconds: 10 }
  templates:
    documents: { $include: templates.yaml }
  discovery:
    interval: { seconds: 5 }
  git:
    pullRequests:
      interval: { seconds: 3 }
  kubernetes:
    credentials:
      - { cluster: main, token: not-a-real-token }
    argocd:
      - cluster: main
        url: http://localhost:${PROMOTIONS_DEMO_CLUSTER_PORT:-7009}
    annotations:
      clusters: [main]
      namespaces: ['*']
  # A second simulated Argo CD, for the components that have only its annotations.
  argocd:
    instances:
      - name: hosted
        url: http://localhost:${PROMOTIONS_DEMO_CLUSTER_PORT:-7009}/argocd
        token: not-a-real-token
    annotations:
      instances: [hosted]
      projects: ['*']
  grants:
    - name: demo-components
      entities: { kind: Component }
      repositories:
        - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
          paths: [dev, 'staging*', prod, eu, us]
          allowLoopback: true
        - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/images/*
          allowLoopback: true
        - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
          paths: [dev, 'staging*', prod, eu, us]
          allowLoopback: true
          # The GitHub module requires a token; the simulation accepts any.
          credentials: { username: x-access-token, password: not-a-real-token }
      clusters:
        - { cluster: main, namespaces: [argocd] }
      hosts:
        - host: localhost:${PROMOTIONS_DEMO_CLUSTER_PORT:-7009}
          allowLoopback: true
  senders:
    - name: demo-cluster
      secrets:
        - ${PROMOTIONS_DEMO_SENDER_SECRET}
      entities: { kind: Component }
  # These groups have the permissions in the demo's policy.
  contacts:
    promote: [group:release-managers, group:sre]
    override: [group:sre]
  # A stage belongs to the environment whose directories it writes to,
  # regardless of its name.
  environments:
    - name: development
      title: Development
      color: '#2e7d32'
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [dev]
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [dev]
        clusters:
          - { cluster: hosted, namespaces: [argocd], names: ['*-dev'] }
          - { cluster: main, namespaces: [pricing-dev] }
    - name: staging
      title: Staging
      color: '#1565c0'
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: ['staging*']
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: ['staging*']
        clusters:
          - { cluster: hosted, namespaces: [argocd], names: ['*-staging'] }
          - { cluster: main, namespaces: [pricing-staging] }
    - name: production
      title: Production
      color: '#c62828'
      owners: [group:release-managers, group:sre]
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [prod, eu, us]
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [prod, eu, us, base]
        clusters:
          - { cluster: main, namespaces: [argocd], names: ['*-prod'] }
          - { cluster: main, namespaces: [pricing-prod] }
          - cluster: hosted
            namespaces: [argocd]
            names: ['*-prod*', status-page]
    - name: payments
      title: Payments
      description: Component owners request a promotion, and two release managers approve it.
      color: '#6a1b9a'
      owners: [group:release-managers, group:sre]
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/billing-deploy.git
            paths: [prod]
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/billing-deploy.git
            paths: [prod]
  policies:
    - name: dev-follows-main
      environments: [development]
      autoPromotion: true
    - name: staging-follows-dev
      entities:
        metadata.name: { $in: [orders, checkout, search, ledger, billing] }
      environments: [staging]
      autoPromotion: true
    - name: release
      entities: { metadata.name: orders }
      environments: [production]
      gates:
        - name: release
          approval: { from: ['group:default/release-managers'] }
    - name: clean-production
      description: Blocks versions that failed in an earlier stage.
      environments: [production, payments]
      gates:
        - name: no-failure-before
          noUpstreamFailure: true
    - name: payments
      environments: [payments]
      gates:
        - name: release
          approval:
            count: 2
            from: ['group:default/release-managers']
            expiresAfter: 7d
    - name: search-heals-itself
      entities: { metadata.name: search }
      environments: [production]
      autoRollback: true
      rollbackGracePeriod: 5s
