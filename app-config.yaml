# Configuration for the demo, local development and the end-to-end tests.
# Paths are relative to packages/backend, where the backend runs.
app:
  title: Promotions for Backstage
  baseUrl: http://localhost:${PROMOTIONS_PORT:-7007}
  packages: all
  disableStaticFallbackCache: true
  extensions:
    - page:catalog:
        config:
          path: /
    # Overview cards appear in the order in which they are listed.
    - entity-card:promotions/overview

organization:
  name: Demo

backend:
  baseUrl: http://localhost:${PROMOTIONS_PORT:-7007}
  listen:
    host: ${PROMOTIONS_HOST:-127.0.0.1}
    port: ${PROMOTIONS_PORT:-7007}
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
      may: Looks at everything and changes nothing.
    - ref: user:default/ada
      name: Ada Owner
      may: Owns the components of Team Payments and promotes them.
    - ref: user:default/ben
      name: Ben Builder
      may: Works in Team Payments too, and can approve what Ada asks for.
    - ref: user:default/rita
      name: Rita Release
      may: Is a release manager and approves what goes to production.
    - ref: user:default/rolf
      name: Rolf Release
      may: Is a release manager as well; some promotions want two.
    - ref: user:default/sam
      name: Sam SRE
      may: Keeps production running; holds, freezes and breaks the glass.
    - ref: user:default/pia
      name: Pia Platform
      may: Runs this Backstage, its pipeline templates and its policies.
