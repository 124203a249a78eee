export { bannerModule } from './module';
