import { type Feature, page } from '../../ui/feature.ts'

const chunk = () => import('../../pages/meetings.ts')

export const meetings: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/meetings', async () => (await chunk()).Meetings),
    page('/meetings/plan', async () => (await chunk()).Plan),
    page('/meetings/exemptions', async () => (await chunk()).Exemptions),
    page('/meetings/:organisationId/:gatheringId', async () => (await chunk()).Meeting, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/edit', async () => (await chunk()).EditPlan, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/roll', async () => (await chunk()).RollCall, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/code', async () => (await chunk()).SignInCodePage, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/record', async () => (await chunk()).RecordPage, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/sign-in', async () => (await chunk()).SignIn, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/leave', async () => (await chunk()).Leave, { switchPost: true }),
    page('/meetings/:organisationId/:gatheringId/patrol', async () => (await chunk()).Patrol, { switchPost: true }),
  ],
}
