export { releaseFleet } from './releases/fleet';
