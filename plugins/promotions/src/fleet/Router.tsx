import { Route, Routes } from 'react-router-dom';
import { NotFoundErrorPage } from '@backstage/frontend-plugin-api';
import {
  approvalsRouteRef,
  calendarRouteRef,
  changeLogRouteRef,
  environmentsRouteRef,
  freezesRouteRef,
  generationRouteRef,
  metricsRouteRef,
  policiesRouteRef,
  runRouteRef,
  templatesRouteRef,
  versionsRouteRef,
  trainRouteRef,
  trainsRouteRef,
} from '../routes';
import { ApprovalsPage } from '../promotion/ApprovalsPage';
import { MetricsPage } from '../metrics';
import { CalendarPage } from './CalendarPage';
import { ChangeLogPage } from './ChangeLogPage';
import { EnvironmentsPage } from '../admin/EnvironmentsPage';
import { FleetPage, Overview } from './FleetPage';
import { FreezesPage } from '../admin/FreezesPage';
import { GenerationPage } from '../admin/GenerationPage';
import { PoliciesPage } from '../admin/PoliciesPage';
import { PromotionPage } from '../promotion/PromotionPage';
import { TemplatesPage } from '../admin/TemplatesPage';
import { VersionsPage } from './VersionsPage';
import { TrainList, TrainPage } from '../trains';

/** Routes of the standalone pages under the plugin's root path. */
export function Router() {
  return (
    <Routes>
      <Route element={<FleetPage />}>
        <Route index element={<Overview />} />
        <Route path={approvalsRouteRef.path} element={<ApprovalsPage />} />
        <Route path={trainsRouteRef.path} element={<TrainList />} />
        <Route path={versionsRouteRef.path} element={<VersionsPage />} />
        <Route path={calendarRouteRef.path} element={<CalendarPage />} />
        <Route path={changeLogRouteRef.path} element={<ChangeLogPage />} />
        <Route path={freezesRouteRef.path} element={<FreezesPage />} />
        <Route path={metricsRouteRef.path} element={<MetricsPage />} />
        <Route path={policiesRouteRef.path} element={<PoliciesPage />} />
        <Route path={templatesRouteRef.path} element={<TemplatesPage />} />
        <Route path={generationRouteRef.path} element={<GenerationPage />} />
        <Route
          path={environmentsRouteRef.path}
          element={<EnvironmentsPage />}
        />
      </Route>
      <Route path={runRouteRef.path} element={<PromotionPage />} />
      <Route path={trainRouteRef.path} element={<TrainPage />} />
      <Route path="*" element={<NotFoundErrorPage />} />
    </Routes>
  );
}
