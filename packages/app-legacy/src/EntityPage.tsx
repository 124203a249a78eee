import {
  EntityAboutCard,
  EntityLayout,
  EntityLinksCard,
  EntitySwitch,
  isKind,
} from '@backstage/plugin-catalog';
import Grid from '@material-ui/core/Grid';
import {
  EntityDeliveryMetricsCard,
  EntityPromotionsCard,
  EntityPromotionsContent,
  isPromotionsAvailable,
} from '@promotions/backstage-plugin-promotions/legacy';

export const entityPage = (
  <EntityLayout>
    <EntityLayout.Route path="/" title="Overview">
      <Grid container spacing={3} alignItems="stretch">
        <Grid item md={6} xs={12}>
          <EntityAboutCard />
        </Grid>
        <EntitySwitch>
          <EntitySwitch.Case if={isPromotionsAvailable}>
            <Grid item md={6} xs={12}>
              <EntityPromotionsCard />
            </Grid>
          </EntitySwitch.Case>
          <EntitySwitch.Case if={isKind('group')}>
            <Grid item md={6} xs={12}>
              <EntityDeliveryMetricsCard />
            </Grid>
          </EntitySwitch.Case>
        </EntitySwitch>
        <Grid item md={6} xs={12}>
          <EntityLinksCard />
        </Grid>
      </Grid>
    </EntityLayout.Route>

    <EntityLayout.Route
      path="/promotions"
      title="Promotions"
      if={entity =>
        isKind(['component', 'system'])(entity) || isPromotionsAvailable(entity)
      }
    >
      <EntityPromotionsContent />
    </EntityLayout.Route>
  </EntityLayout>
);
