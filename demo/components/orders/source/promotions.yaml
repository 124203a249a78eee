# The GitOps recipe. Argo CD, the registry and GitHub are simulated.
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: orders
spec:
  image: http://localhost:7008/images/orders
  promotion:
    strategy: commit
    repository: http://127.0.0.1:7008/git/orders-deploy.git
    kustomize:
      path: ${{ stage.name }}
    argocd:
      cluster: main
      name: orders-${{ stage.name }}
  stages:
    - name: dev
    - name: staging
    - name: prod
      promotion:
        strategy: pull-request
