# Configuration for the demo, local development and the end-to-end tests.
# Paths are relative to packages/backend, where the backend runs.
app:
  title: Promotions for Backstage
  baseUrl: http://localhost:${PROMOTIONS_PORT:-7007}
  packages: all
  disableStaticFallbackCache: true
  extensions:
    - app/routes:
        config:
          redirects:
            - { from: /, to: /catalog/default/component/orders/promotions }
    - page:home:
        config:
          defaultConfig:
            - component: HomePagePromotionsCard
              column: 0
              row: 0
              width: 6
              height: 7
    # It would call a public API.
    - home-page-widget:home/random-joke: false
    # Overview cards appear in the order in which they are listed.
    - entity-card:promotions/overview

organization:
  name: Demo

backend:
  baseUrl: http://localhost:${PROMOTIONS_PORT:-7007}
  listen:
    host: ${PROMOTIONS_HOST:-127.0.0.1}
    port: ${PROMOTIONS_PORT:-7007}
  actions:
    # Offers the plugin's actions to agents at /api/mcp-actions/v1.
    pluginSources: [promotions]
  server:
    # Longer than any client's idle timeout, to avoid racing with reused connections.
    keepAliveTimeout: { seconds: 65 }
  csp:
    # The demo is served without TLS.
    upgrade-insecure-requests: false
  logger:
    overrides:
      # Request logs would drown out all other messages.
      - matchers: { type: incomingRequest }
        level: warn
      # It logs every request to the simulated Argo CD.
      - matchers: { plugin: kubernetes }
        level: warn
  database:
    client: better-sqlite3
    connection:
      directory: ${PROMOTIONS_DATA:-../../.demo}/db

auth:
  providers:
    demo: {}

permission:
  enabled: true

catalog:
  rules:
    - allow: [API, Component, Domain, Group, Location, Resource, System, User]
  locations:
    - type: file
      target: ../../demo/catalog/org.yaml

demo:
  enabled: true
  users:
    - ref: user:default/guest
      name: Gil Guest
      may: Visitor with read-only access.
    - ref: user:default/ada
      name: Ada Owner
      may: Developer in Team Payments. Promotes to staging, and requests releases of Billing.
    - ref: user:default/ben
      name: Ben Builder
      may: Developer in Team Payments, with the same access as Ada.
    - ref: user:default/rita
      name: Rita Release
      may: Release manager. Promotes to every stage, and approves production releases.
      suggested: true
    - ref: user:default/rolf
      name: Rolf Release
      may: Release manager. Gives the second approval where two are required.
    - ref: user:default/sam
      name: Sam SRE
      may: Site reliability engineer. Rolls back, sets freezes, and overrides requirements in an emergency.
    - ref: user:default/pia
      name: Pia Platform
      may: Platform engineer. Manages templates, policies and environments.
