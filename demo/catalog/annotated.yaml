# Components with only Argo CD annotations. Their Applications are simulated in ../src/hosted.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: reviews
  title: Reviews
  description: Product reviews. Its board is generated from a simulated Argo CD.
  annotations:
    argocd/app-selector: app.kubernetes.io/part-of=reviews
spec:
  type: service
  lifecycle: production
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: status-page
  title: Status page
  description: The public status page. Has one Application in a simulated Argo CD.
  annotations:
    argocd/app-name: status-page
spec:
  type: website
  lifecycle: production
  owner: team-web
---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: translations
  title: Translations
  description: Translated texts. Its Application has another name in the simulated Argo CD, so it has no board.
  annotations:
    argocd/app-name: translations
spec:
  type: service
  lifecycle: production
  owner: team-web

---
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
  name: wishlist
  title: Wish list
  description: Saved products. In a simulated Argo CD, its newest version crashes in staging.
  annotations:
    argocd/app-selector: app.kubernetes.io/part-of=wishlist
spec:
  type: service
  lifecycle: production
  owner: team-web
