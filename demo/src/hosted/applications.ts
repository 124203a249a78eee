import { ApplicationOptions } from '@promotions/testkit/kubernetes';

const REGISTRY = 'ghcr.io/acme';
const labels = { 'app.kubernetes.io/part-of': 'reviews' };
const wishlist = { 'app.kubernetes.io/part-of': 'wishlist' };

/** The first state of the Applications for catalog/annotated.yaml. */
export const hostedApplications: ApplicationOptions[] = [
  ...['ci', 'dev', 'staging', 'prod-eu', 'prod-us'].map(place => ({
    name: `reviews-${place}`,
    labels,
    images: [`${REGISTRY}/reviews:2.4.0`],
  })),
  { name: 'reviews-redis-prod', labels, images: ['redis:7.4'] },
  {
    name: 'wishlist-prod',
    labels: wishlist,
    images: [`${REGISTRY}/wishlist:3.1.0`],
  },
  {
    name: 'wishlist-staging',
    labels: wishlist,
    images: [`${REGISTRY}/wishlist:3.2.0`],
    health: 'Degraded',
    crashesOver: `${REGISTRY}/wishlist:3.1.0`,
  },
  { name: 'status-page', images: [`${REGISTRY}/status-page:latest`] },
  { name: 'i18n', images: [`${REGISTRY}/translations:1.8.0`] },
];

/** Returns the image with the next minor version, or unchanged if its tag is not `x.y.0`. */
export function bumpImage(image: string): string {
  return image.replace(/\d+(?=\.0$)/, minor => String(Number(minor) + 1));
}
