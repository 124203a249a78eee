# The components and rules of the demo before 1.3, for the data that it stored.
catalog:
  locations:
    - type: file
      target: ../../demo/catalog/org.yaml
    - type: file
      target: ../../demo/catalog/systems.yaml
    - type: file
      target: ../../demo/catalog/handbook.yaml
    - type: file
      target: ../../demo/earlier/fleet.yaml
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
      target: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/raw/receipts/main/catalog-info.yaml

promotions:
  templates:
    documents:
      - $file: service-1.yaml
      - $file: service-2.yaml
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
    - name: staging
      title: Staging
      color: '#1565c0'
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: ['staging*']
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: ['staging*']
    - name: production
      title: Production
      color: '#c62828'
      owners: [group:release-managers, group:sre]
      owns:
        repositories:
          - url: http://localhost:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [prod, eu, us]
          - url: http://127.0.0.1:${PROMOTIONS_DEMO_GIT_PORT:-7008}/git/*
            paths: [prod, eu, us]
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
        metadata.name: { $in: [checkout, search, ledger, billing] }
      environments: [staging]
      autoPromotion: true
    - name: staging-follows-registry
      entities: { metadata.name: receipts }
      environments: [staging]
      autoPromotion: true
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
