namespace: orders-staging
resources: [../base]
